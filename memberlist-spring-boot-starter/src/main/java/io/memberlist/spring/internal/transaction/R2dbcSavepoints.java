package io.memberlist.spring.internal.transaction;

import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.Wrapped;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.InfrastructureProxy;
import org.springframework.core.NativeDetector;
import org.springframework.r2dbc.connection.DelegatingConnectionFactory;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/**
 * Reports the savepoints of R2DBC transactions to the tasks that wait for them.
 *
 * <p>Spring calls neither a listener nor a synchronization when a nested reactive transaction
 * begins, and the manager's methods are final. Only the connection sees the savepoint, so the
 * manager gets this wrapper of its factory. Spring binds an {@link InfrastructureProxy} under its
 * target, so clients of the plain factory still find the transaction.
 */
final class R2dbcSavepoints extends DelegatingConnectionFactory implements InfrastructureProxy {

  private R2dbcSavepoints(ConnectionFactory target) {
    super(target);
  }

  /** Watches the bean's savepoints if it is an R2DBC transaction manager. */
  static void watch(Object bean) {
    var target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean);
    if (target instanceof R2dbcTransactionManager manager) {
      var factory = manager.getConnectionFactory();
      if (factory != null && !(factory instanceof R2dbcSavepoints)) {
        manager.setConnectionFactory(new R2dbcSavepoints(factory));
      }
    }
  }

  @Override
  public Object getWrappedObject() {
    var target = getTargetConnectionFactory();
    return target instanceof InfrastructureProxy proxy ? proxy.getWrappedObject() : target;
  }

  @Override
  public Mono<? extends Connection> create() {
    return super.create().map(R2dbcSavepoints::watched);
  }

  /**
   * Returns a proxy that can still be cast to the driver's interfaces, except in a native image,
   * which must know each proxy's interfaces when it is built.
   */
  private static Connection watched(Connection target) {
    var types = new LinkedHashSet<Class<?>>(List.of(Connection.class, Wrapped.class));
    if (!NativeDetector.inNativeImage()) {
      ClassUtils.getAllInterfacesAsSet(target).stream()
          .filter(type -> Modifier.isPublic(type.getModifiers()))
          .forEach(types::add);
    }
    var loader = target.getClass().getClassLoader();
    return (Connection)
        Proxy.newProxyInstance(loader, types.toArray(Class<?>[]::new), new Watcher(target));
  }

  private static final class Watcher implements InvocationHandler {

    private final Connection target;

    /** A token for each open savepoint, because a name that is used again means a new savepoint. */
    private final Map<Object, Object> savepoints = new ConcurrentHashMap<>();

    Watcher(Connection target) {
      this.target = target;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
        throws Throwable {
      return switch (method.getName()) {
        case "equals" -> proxy == arguments[0];
        case "unwrap" -> target instanceof Wrapped<?> ? call(method, arguments) : unwrap(arguments);
        case "createSavepoint" ->
            after(tasks -> tasks.savepoint(open(arguments[0])), call(method, arguments));
        case "rollbackTransactionToSavepoint" ->
            after(
                tasks -> tasks.rollBackTo(savepoints.getOrDefault(arguments[0], this)),
                call(method, arguments));
        case "releaseSavepoint" ->
            after(tasks -> savepoints.remove(arguments[0]), call(method, arguments));
        default -> call(method, arguments);
      };
    }

    private Object open(Object name) {
      var token = new Object();
      savepoints.put(name, token);
      return token;
    }

    private @Nullable Object unwrap(Object @Nullable [] arguments) {
      return arguments == null || ((Class<?>) arguments[0]).isInstance(target) ? target : null;
    }

    private @Nullable Object call(Method method, Object[] arguments) throws Throwable {
      return AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
    }

    /** Returns a command that tells the subscriber's transaction, and then runs as before. */
    private static Mono<?> after(Consumer<HeldTasks> report, @Nullable Object command) {
      return Mono.deferContextual(context -> {
        var tasks = SubscriberTransactions.tasksIn(context);
        if (tasks != null) {
          report.accept(tasks);
        }
        return Mono.from((Publisher<?>) Objects.requireNonNull(command));
      });
    }
  }
}

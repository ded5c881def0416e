package io.memberlist.spring.internal.cache;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.cglib.proxy.Callback;
import org.springframework.cglib.proxy.CallbackFilter;
import org.springframework.cglib.proxy.Enhancer;
import org.springframework.cglib.proxy.Factory;
import org.springframework.cglib.proxy.MethodInterceptor;
import org.springframework.cglib.proxy.NoOp;
import org.springframework.core.InfrastructureProxy;
import org.springframework.core.NativeDetector;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Creates proxies that are instances of their target's class, so that applications can still inject
 * and cast them.
 *
 * <p>Spring's {@code ProxyFactory} does not do for that: final methods, such as {@code getName} and
 * {@code getNativeCache} of Spring's own caches, run on the proxy and would find its fields empty.
 * These proxies get a copy of the target's fields.
 */
final class Proxies {

  /** One call of a method of the target. */
  record Call(Object target, Method method, @Nullable Object[] arguments) {

    String name() {
      return method.getName();
    }

    @Nullable Object proceed() throws Throwable {
      return AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
    }
  }

  /** Stands between a proxy and its target. */
  @FunctionalInterface
  interface Advice {
    @Nullable Object around(Call call) throws Throwable;
  }

  private record Subclass(Class<?> type, List<Field> fields) {

    void copy(Object target, Object proxy) {
      for (var field : fields) {
        ReflectionUtils.setField(field, proxy, ReflectionUtils.getField(field, target));
      }
    }
  }

  /** Only these methods of Spring's caches are known to be harmless if they are final. */
  private static final List<String> MAY_BE_FINAL = List.of("getName", "getNativeCache");

  private static final Object[] NO_ARGUMENTS = {};
  private static final SpringObjenesis OBJENESIS = new SpringObjenesis();

  /** A finalizer must not run on the target when one of its proxies is collected. */
  private static final CallbackFilter FINALIZER =
      method -> method.getName().equals("finalize") ? 1 : 0;

  private static final ClassValue<Optional<Subclass>> SUBCLASSES =
      new ClassValue<>() {
        @Override
        protected Optional<Subclass> computeValue(Class<?> type) {
          return subclass(type);
        }
      };

  private Proxies() {}

  /**
   * Returns a proxy with the interfaces of the target, which extends the target's class or else its
   * nearest superclass that can be extended.
   *
   * @param role the only interface of the proxy in a native image, which cannot define classes
   */
  static <T> T of(Class<T> role, T target, Advice advice) {
    InvocationHandler handler =
        (proxy, method, arguments) -> call(target, method, arguments, advice);
    var type = target.getClass();
    if (NativeDetector.inNativeImage()) {
      Class<?>[] known = {role, Intercepted.class};
      return role.cast(Proxy.newProxyInstance(Proxies.class.getClassLoader(), known, handler));
    }
    var subclass = SUBCLASSES.get(type).orElse(null);
    if (subclass == null) {
      return role.cast(Proxy.newProxyInstance(loader(type), interfaces(type), handler));
    }
    var proxy = (Factory) OBJENESIS.newInstance(subclass.type);
    subclass.copy(target, proxy);
    MethodInterceptor interceptor =
        (self, method, arguments, unused) -> call(target, method, arguments, advice);
    proxy.setCallbacks(new Callback[] {interceptor, NoOp.INSTANCE});
    return role.cast(proxy);
  }

  /** Brings the fields of a proxy up to date with those of its target. */
  static void copyFields(Intercepted proxy) {
    if (proxy instanceof Factory) {
      var target = proxy.getWrappedObject();
      SUBCLASSES.get(target.getClass()).ifPresent(subclass -> subclass.copy(target, proxy));
    }
  }

  /** Returns the type that a proxy for an instance of the class has. */
  static Class<?> typeOf(Class<?> role, Class<?> type) {
    if (NativeDetector.inNativeImage()) {
      return role;
    }
    var subclass = SUBCLASSES.get(type).orElse(null);
    return subclass != null
        ? subclass.type
        : ClassUtils.createCompositeInterface(interfaces(type), loader(type));
  }

  private static @Nullable Object call(
      Object target, Method method, @Nullable Object @Nullable [] arguments, Advice advice)
      throws Throwable {
    if (method.getDeclaringClass() == InfrastructureProxy.class) {
      return target;
    }
    if (arguments != null
        && ReflectionUtils.isEqualsMethod(method)
        && arguments[0] instanceof Intercepted other) {
      return target.equals(other.getWrappedObject());
    }
    return advice.around(new Call(target, method, arguments == null ? NO_ARGUMENTS : arguments));
  }

  private static Optional<Subclass> subclass(Class<?> type) {
    for (Class<?> base = ClassUtils.getUserClass(type);
        base != null && !base.getName().startsWith("java.");
        base = base.getSuperclass()) {
      if (canBeExtended(base)) {
        try {
          return Optional.of(new Subclass(define(base, type), fields(base)));
        } catch (RuntimeException | LinkageError e) {
          // The class has only private constructors or is in a closed module; its parent may do.
        }
      }
    }
    return Optional.empty();
  }

  private static boolean canBeExtended(Class<?> base) {
    if (Modifier.isFinal(base.getModifiers()) || base.isSealed()) {
      return false;
    }
    for (var each : ClassUtils.getAllInterfacesForClass(base)) {
      for (var method : each.getMethods()) {
        var own = ClassUtils.getMostSpecificMethod(method, base);
        if (Modifier.isFinal(own.getModifiers())
            && method.getDeclaringClass().getName().startsWith("org.springframework.cache.")
            && !MAY_BE_FINAL.contains(own.getName())) {
          return false;
        }
      }
    }
    return true;
  }

  private static Class<?> define(Class<?> base, Class<?> type) {
    var enhancer = new Enhancer();
    enhancer.setSuperclass(base);
    enhancer.setInterfaces(interfaces(type));
    enhancer.setClassLoader(loader(type));
    enhancer.setCallbackTypes(new Class<?>[] {MethodInterceptor.class, NoOp.class});
    enhancer.setCallbackFilter(FINALIZER);
    return enhancer.createClass();
  }

  private static List<Field> fields(Class<?> base) {
    var fields = new ArrayList<Field>();
    ReflectionUtils.doWithFields(
        base,
        field -> {
          if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
            fields.add(field);
          }
        });
    return fields;
  }

  private static Class<?>[] interfaces(Class<?> type) {
    var all = new ArrayList<>(Arrays.asList(ClassUtils.getAllInterfacesForClass(type)));
    all.removeIf(
        each ->
            each == Factory.class
                || each == Intercepted.class
                || each.isSealed()
                || !Modifier.isPublic(each.getModifiers()));
    all.add(Intercepted.class);
    return all.toArray(Class<?>[]::new);
  }

  private static @Nullable ClassLoader loader(Class<?> type) {
    var own = type.getClassLoader();
    return own != null && ClassUtils.isVisible(Intercepted.class, own)
        ? own
        : Intercepted.class.getClassLoader();
  }
}

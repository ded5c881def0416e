package io.memberlist.spring.internal.request;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.cluster.Owners;
import io.memberlist.cluster.request.RequestLimits;
import io.memberlist.cluster.request.RequestType;
import io.memberlist.cluster.request.Requests;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.internal.beans.OwnListener;
import io.memberlist.spring.internal.instances.ApplicationInstances;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.node.access.NodeUser;
import io.memberlist.spring.internal.node.tags.Identity;
import io.memberlist.spring.internal.ownership.NodeOwnership;
import io.memberlist.spring.internal.telemetry.Traces;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Holds the node's {@link Requests} service, with one context's request types and handler methods.
 * A node has only one such service, so a child context uses its parent's.
 */
final class NodeRequests implements NodeUser, AutoCloseable {

  static final String BEAN_NAME = "memberlistNodeRequests";

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.cluster.requests");

  private final Memberlist node;
  private final RequestLimits limits;
  private final Requests requests;
  private final Payloads payloads;
  private final String configuredName;
  private final Function<String, Owners> owners;
  private final Runnable release;
  private final Map<Class<?>, RequestType<Object, Object>> types = new ConcurrentHashMap<>();

  /** The handlers of all contexts that share the node, by the name of their request. */
  private final Map<String, HandlerMethod> handlers;

  private final Set<String> ownHandlers = ConcurrentHashMap.newKeySet();
  private volatile String lastUnknown = "";
  private volatile boolean answering = true;

  NodeRequests(
      Memberlist node,
      RequestLimits limits,
      Map<String, String> settings,
      Function<String, Owners> owners,
      ConfigurableApplicationContext context) {
    this.node = node;
    this.limits = limits;
    this.owners = owners;
    payloads = payloadsIn(context, limits);
    configuredName = Identity.ifIn(context).map(Identity::application).orElse("");
    handlers = new ConcurrentHashMap<>();
    requests = Requests.open(node, limits, settings);
    requests.trace(new ObservedRequests(Traces.of(context)));
    Runnable removeMeters =
        ClassUtils.isPresent(
                "io.micrometer.core.instrument.MeterRegistry", getClass().getClassLoader())
            ? RequestMeters.register(requests, context)
            : () -> {};
    release =
        () -> {
          removeMeters.run();
          requests.close();
        };
  }

  private NodeRequests(
      NodeRequests parent, RequestLimits limits, ConfigurableApplicationContext child) {
    var shared = parent.limits;
    Assert.state(
        limits.maxOpen() == shared.maxOpen()
            && limits.maxBytes() == shared.maxBytes()
            && limits.handlers() == shared.handlers(),
        "A child context sends and answers requests through its parent, so it cannot have its own"
            + " memberlist.requests.max-size, max-open or handlers. Set them in the parent");
    node = parent.node;
    this.limits = limits;
    owners = parent.owners;
    payloads = payloadsIn(child, limits);
    configuredName = parent.configuredName;
    handlers = parent.handlers;
    requests = parent.requests;
    release = this::removeHandlers;
    child.addApplicationListener(new ChildClosing(child, release));
  }

  private static Payloads payloadsIn(ConfigurableApplicationContext context, RequestLimits limits) {
    var codecs = context.getBeanProvider(ClusterEventCodec.class).orderedStream().toList();
    return new Payloads(codecs, limits.maxBytes());
  }

  /** Creates an instance with the application's settings. */
  static NodeRequests create(Memberlist node, ConfigurableApplicationContext context) {
    var limits =
        Binder.get(context.getEnvironment())
            .bindOrCreate("memberlist.requests", MemberlistRequestsProperties.class)
            .toLimits();
    Identity.in(context).requireTags("a cluster request", node);
    var parent = context.getParent();
    if (parent != null
        && parent.containsBean(BEAN_NAME)
        && parent.getBean(FeatureNode.class).node() == node) {
      return new NodeRequests(in(parent), limits, context);
    }
    var ownership = SingletonSupplier.of(() -> NodeOwnership.in(context));
    return new NodeRequests(
        node,
        limits,
        MemberlistRequestsProperties.SETTINGS,
        application -> ownership.obtain().ownersOf(application),
        context);
  }

  /** Returns the bean, and creates it if necessary. */
  static NodeRequests in(BeanFactory beans) {
    return beans.getBean(BEAN_NAME, NodeRequests.class);
  }

  /** Returns what the application sends its requests with. */
  ClusterRequests sender() {
    return new RequestSender(this, limits.timeout());
  }

  Requests requests() {
    return requests;
  }

  /** Returns the application name that this instance announces, or else the configured one. */
  String application() {
    return node.node(node.config().name())
        .map(self -> self.tags().get(ServiceTags.APP))
        .orElse(configuredName);
  }

  List<String> instancesOf(String application) {
    if (node.status() == Memberlist.Status.STOPPED) {
      throw new IllegalStateException("the node is not running, so it cannot ask");
    }
    var names =
        node.members().stream()
            .filter(each -> ApplicationInstances.runs(application, each))
            .map(Node::name)
            .toList();
    boolean lastOneHasLeft =
        node.status() == Memberlist.Status.LEFT && application.equalsIgnoreCase(application());
    if (names.isEmpty() && !lastOneHasLeft && !application.equals(lastUnknown)) {
      lastUnknown = application;
      log.warn(
          "A request is addressed to application '{}', but no member announces that name",
          application);
    }
    return names;
  }

  Owners ownersOf(String application) {
    return owners.apply(application);
  }

  @SuppressWarnings("unchecked") // the codec of the answer is made from the request's declaration
  <A> RequestType<Object, A> typeOf(Question<A> request) {
    return (RequestType<Object, A>) type(request.getClass());
  }

  private RequestType<Object, Object> type(Class<?> request) {
    return types.computeIfAbsent(request, payloads::typeOf);
  }

  /** Registers a handler method, or fails startup with the reason why it is invalid. */
  void register(String beanName, Object bean, Method method) {
    var name =
        "%s.%s of bean '%s'"
            .formatted(method.getDeclaringClass().getSimpleName(), method.getName(), beanName);
    try {
      var handler = new HandlerMethod(name, bean, method);
      var type = type(handler.requestType());
      var other = handlers.putIfAbsent(type.name(), handler);
      if (other != null) {
        var place = ownHandlers.contains(type.name()) ? "" : " in another context";
        throw new IllegalArgumentException(
            "request '%s' can have only one handler, and %s answers it already%s. Remove one of them"
                .formatted(type.name(), other, place));
      }
      ownHandlers.add(type.name());
      // Once beans are being destroyed, leave requests unanswered, so that the asker reports this
      // instance as missing.
      requests.handleAsync(
          type,
          (asker, request) ->
              answering ? handler.answer(asker, request) : new CompletableFuture<Object>());
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new IllegalStateException(
          name + " cannot be a @ClusterRequestHandler: " + e.getMessage());
    }
  }

  @Override
  public void beforeDestruction(Duration timeout) {
    answering = false;
  }

  @Override
  public void close() {
    release.run();
  }

  private void removeHandlers() {
    answering = false;
    for (var type : List.copyOf(ownHandlers)) {
      if (ownHandlers.remove(type)) {
        requests.removeHandler(type);
        handlers.remove(type);
      }
    }
  }

  /** Acts before a child's beans are destroyed, since only the parent has the node's lifecycle. */
  private record ChildClosing(ConfigurableApplicationContext child, Runnable action)
      implements ApplicationListener<ContextClosedEvent>, OwnListener {

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
      if (event.getApplicationContext() == child) {
        action.run();
      }
    }
  }
}

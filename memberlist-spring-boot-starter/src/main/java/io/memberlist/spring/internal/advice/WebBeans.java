package io.memberlist.spring.internal.advice;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.util.ClassUtils;
import org.springframework.web.server.session.DefaultWebSessionManager;
import org.springframework.web.server.session.InMemoryWebSessionStore;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;

/**
 * Looks at the beans of Spring's web modules. Each check first looks for a bean or class by its
 * name, so that it touches no class of a module that the application does not use.
 */
final class WebBeans {

  private static final String SOCKJS_HANDLER =
      "org.springframework.web.socket.sockjs.support.SockJsHttpRequestHandler";
  private static final String SSE_EMITTER =
      "org.springframework.web.servlet.mvc.method.annotation.SseEmitter";
  private static final String REQUEST_MAPPING =
      "org.springframework.web.bind.annotation.RequestMapping";

  private WebBeans() {}

  /**
   * Returns whether Spring Session is in use. It notifies the servlet container's listeners of its
   * own sessions too, so a session event alone does not show that sessions are in memory.
   */
  static boolean hasSpringSession(ConfigurableListableBeanFactory beans) {
    return beans.containsBean("springSessionRepositoryFilter");
  }

  static boolean hasReactiveSessionsInMemory(ConfigurableListableBeanFactory beans) {
    var bean = existing(beans, "webSessionManager");
    return bean != null
        && bean instanceof DefaultWebSessionManager manager
        && manager.getSessionStore() instanceof InMemoryWebSessionStore store
        && !store.getSessions().isEmpty();
  }

  static boolean hasSockJs(ConfigurableListableBeanFactory beans) {
    for (var name : List.of("stompWebSocketHandlerMapping", "webSocketHandlerMapping")) {
      var bean = existing(beans, name);
      if (bean != null && bean instanceof SimpleUrlHandlerMapping mapping) {
        var sockJs = ClassUtils.resolveClassName(SOCKJS_HANDLER, beans.getBeanClassLoader());
        if (mapping.getUrlMap().values().stream().anyMatch(sockJs::isInstance)) {
          return true;
        }
      }
    }
    return false;
  }

  static boolean hasSimpleBroker(ConfigurableListableBeanFactory beans) {
    var bean = existing(beans, "simpleBrokerMessageHandler");
    return bean != null && bean instanceof SimpleBrokerMessageHandler;
  }

  /** Returns the handlers that return an {@code SseEmitter}, as {@code Class.method}. */
  static Set<String> sseHandlers(OwnBeans own) {
    var names = new TreeSet<String>();
    for (var emitter : own.present(SSE_EMITTER)) {
      for (var bean : own.stream().toList()) {
        for (var method : bean.methods()) {
          if (returns(method, emitter)
              && MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
                  .isPresent(REQUEST_MAPPING)) {
            names.add(bean.className() + "." + method.getName());
          }
        }
      }
    }
    return names;
  }

  /**
   * Returns whether the method returns the type, or a wrapper such as {@code ResponseEntity} of it.
   */
  private static boolean returns(Method method, Class<?> type) {
    var result = ResolvableType.forMethodReturnType(method);
    return type.isAssignableFrom(result.toClass())
        || type.isAssignableFrom(result.getGeneric().toClass());
  }

  private static @Nullable Object existing(ConfigurableListableBeanFactory beans, String name) {
    return beans.containsSingleton(name) ? beans.getSingleton(name) : null;
  }
}

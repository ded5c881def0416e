package io.memberlist.spring.internal.advice;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.util.ClassUtils;
import org.springframework.web.server.session.DefaultWebSessionManager;
import org.springframework.web.server.session.InMemoryWebSessionStore;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;

/**
 * Looks at the beans of Spring's web modules. Each check first looks for the bean by its name, so
 * that it touches no class of a module that the application does not use.
 */
final class WebBeans {

  private static final String SOCKJS_HANDLER =
      "org.springframework.web.socket.sockjs.support.SockJsHttpRequestHandler";

  private WebBeans() {}

  /** Spring Session tells the container's listeners of its own sessions. */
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

  private static @Nullable Object existing(ConfigurableListableBeanFactory beans, String name) {
    return beans.containsSingleton(name) ? beans.getSingleton(name) : null;
  }
}

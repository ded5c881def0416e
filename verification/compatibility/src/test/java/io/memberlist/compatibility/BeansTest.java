package io.memberlist.compatibility;

import com.tngtech.archunit.core.domain.JavaMethod;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;

/** An application that injects a bean of a released version by name still finds it. */
class BeansTest {

  @Test
  void everyBeanKeepsItsNameAndPublicTypes() throws IOException {
    var today = new TreeMap<String, Set<String>>();
    for (var type : PublicTypes.PUBLISHED) {
      for (var method : type.getMethods()) {
        if (method.isAnnotatedWith(Bean.class)) {
          for (var name : names(method)) {
            today.computeIfAbsent(name, key -> new TreeSet<>()).addAll(publicTypes(method));
          }
        }
      }
    }

    Released.read("beans.txt", today).assertAllIn(today);
  }

  private static List<String> names(JavaMethod method) {
    var bean = method.getAnnotationOfType(Bean.class);
    var declared = bean.name().length > 0 ? bean.name() : bean.value();
    return declared.length > 0 ? List.of(declared) : List.of(method.getName());
  }

  /** Returns the bean's class if applications can name it, and otherwise nothing. */
  private static List<String> publicTypes(JavaMethod method) {
    var type = method.getRawReturnType();
    return PublicTypes.isVisible(type) ? List.of(type.getName()) : List.of();
  }
}

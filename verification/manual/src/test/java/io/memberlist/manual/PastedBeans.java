package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;

/** The beans of several Java examples, compiled as they are printed. */
record PastedBeans(List<Example> examples, URLClassLoader loader) implements AutoCloseable {

  static final String PACKAGE = "pasted";

  /** Puts each Java example into a class of its own, because pages reuse names. */
  static PastedBeans compile(Stream<Example> all, Path folder) throws IOException {
    var examples = all.filter(Example::isJava).distinct().toList();
    var sources = new ArrayList<String>();
    for (var example : examples) {
      var text = example.block().text().replaceAll("(?m)^((public |final )*class )", "static $1");
      sources.add(
          "package " + PACKAGE + ";\n" + SnippetsTest.source("Page" + sources.size(), text));
    }
    assertThat(Javac.errors(sources, folder)).isEmpty();
    return new PastedBeans(examples, new URLClassLoader(new URL[] {folder.toUri().toURL()}));
  }

  /** Returns the example's components, and the class around any methods that stand alone. */
  List<Class<?>> types(Example example) {
    var name = PACKAGE + ".Page" + examples.indexOf(example);
    var page = ClassUtils.resolveClassName(name, loader);
    var types = new ArrayList<>(List.of(page.getDeclaredClasses()));
    types.removeIf(type -> !AnnotatedElementUtils.hasAnnotation(type, Component.class));
    if (Stream.of(page.getDeclaredMethods()).anyMatch(method -> !method.isSynthetic())) {
      types.add(page);
    }
    return types;
  }

  /** Registers the example's beans, and a mock for each interface that it leaves to the reader. */
  void register(Example example, GenericApplicationContext context) {
    context.setClassLoader(loader);
    for (var type : types(example)) {
      new AnnotatedBeanDefinitionReader(context).register(type);
      Stream.of(type.getDeclaredClasses())
          .filter(Class::isInterface)
          .forEach(each -> context.getBeanFactory().registerSingleton(each.getName(), mock(each)));
    }
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}

package io.memberlist.spring.internal.aot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.Linkage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.msgpack.core.buffer.MessageBuffer;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.Opcodes;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;

/** Compares the hints for native images with what the class files ask for. */
class AotHintsTest {

  private static final int STRING_TAG = 8;
  private static final Pattern TYPE_NAME =
      Pattern.compile("(com|org|io|jakarta|javax?|tools|reactor)(\\.[a-z0-9]+)+\\.[A-Z][\\w$]*");

  private static String classFile(String type) throws IOException {
    var file = new ClassPathResource(type.replace('.', '/') + ".class", Linkage.LOADER);
    return file.getContentAsString(ISO_8859_1);
  }

  /** Returns the string constants of a class that look like the names of types. */
  private static List<String> typeNames(String type) throws IOException {
    var pool = new ClassReader(classFile(type).getBytes(ISO_8859_1));
    var buffer = new char[pool.getMaxStringLength()];
    return IntStream.range(1, pool.getItemCount())
        .map(pool::getItem)
        .filter(offset -> offset > 0 && pool.readByte(offset - 1) == STRING_TAG)
        .mapToObj(offset -> pool.readUTF8(offset, buffer))
        .filter(TYPE_NAME.asMatchPredicate())
        .toList();
  }

  @Test
  void everyTypeThatIsLookedUpByNameHasAHint() throws IOException {
    var hints = new RuntimeHints();
    AotServices.factories().load(RuntimeHintsRegistrar.class).stream()
        .filter(registrar -> registrar.getClass().getName().startsWith("io.memberlist."))
        .forEach(registrar -> registrar.registerHints(hints, null));
    var lookedUp = new TreeSet<String>();
    for (var type : Linkage.classes("io.memberlist.spring.")) {
      var file = classFile(type);
      if (file.contains("util/ClassUtils") || file.contains("forName")) {
        lookedUp.addAll(typeNames(type));
      }
    }

    assertThat(lookedUp)
        .filteredOn(type -> ClassUtils.isPresent(type, null))
        .isNotEmpty()
        .as("add the type to LookupRuntimeHints")
        .allMatch(type ->
            RuntimeHintsPredicates.reflection()
                .onType(ClassUtils.resolveClassName(type, null))
                .test(hints));
  }

  /** The code takes this name from a class literal, so the test above does not see it. */
  @Test
  void springsOwnCacheManagerIsFoundByName() {
    var hints = new RuntimeHints();

    new LookupRuntimeHints().registerHints(hints, null);

    assertThat(RuntimeHintsPredicates.reflection().onType(ConcurrentMapCacheManager.class))
        .accepts(hints);
  }

  @Test
  void theTracerOfAnApplicationMayBeAskedForItsSpan() {
    var name = "io.micrometer.tracing.Tracer";
    var withTracer =
        new ClassLoader(getClass().getClassLoader()) {
          {
            var tracer = new ClassWriter(0);
            tracer.visit(Opcodes.V17, 0, name.replace('.', '/'), null, "java/lang/Object", null);
            var bytes = tracer.toByteArray();
            defineClass(name, bytes, 0, bytes.length);
          }
        };
    var hints = new RuntimeHints();

    new LookupRuntimeHints().registerHints(hints, withTracer);

    assertThat(hints.reflection().typeHints())
        .filteredOn(hint -> hint.getType().getName().equals(name))
        .flatMap(hint -> hint.methods().map(each -> each.getName() + " " + each.getMode()).toList())
        .containsExactly("currentSpan INVOKE");
  }

  @Test
  void theCoreNamesEveryTypeThatMsgpackLoadsByName() throws IOException {
    var json =
        new ClassPathResource(
                "META-INF/native-image/io.memberlist/memberlist-core/reflect-config.json")
            .getContentAsString(ISO_8859_1);
    var named =
        JsonParserFactory.getJsonParser().parseList(json).stream()
            .map(entry -> String.valueOf(((Map<?, ?>) entry).get("name")))
            .toList();

    assertThat(typeNames(MessageBuffer.class.getName())).isNotEmpty().isSubsetOf(named);
  }

  /** Only {@code @ConditionalOnSwitch} tells the user when a value at run time comes too late. */
  @Test
  void noBeanDependsOnAPropertyUnnoticed() throws IOException {
    for (var type : Linkage.classes("io.memberlist.spring.")) {
      assertThat(
              Pattern.compile("ConditionalOn(\\w*Property|Expression)")
                  .matcher(classFile(type))
                  .find())
          .as(type + " has a condition of Spring Boot on a property")
          .isFalse();
    }
  }
}

package io.memberlist.spring.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.ResourceUtils;

/** Resolves what class files refer to against the class path, as the JVM would on first use. */
public final class Linkage {

  // The tags of the constant pool's entries, from the JVM specification, section 4.4.
  private static final int UTF8 = 1;
  private static final int CLASS = 7;
  private static final int FIELD = 9;
  private static final int METHOD = 10;
  private static final int INTERFACE_METHOD = 11;

  /** Annotations and signatures name their types only in this form. */
  private static final Pattern DESCRIPTOR = Pattern.compile("L(org/springframework/[\\w/$]+)[;<]");

  /** Sees all modules of ours that use Spring. */
  public static final ClassLoader LOADER = withTestStarter();

  private Linkage() {}

  /** The test starter is built after this module, so only CI's runs on older lines include it. */
  private static ClassLoader withTestStarter() {
    var classes = Path.of("../memberlist-spring-boot-starter-test/target/classes");
    try {
      return new URLClassLoader(
          new URL[] {classes.toUri().toURL()}, Linkage.class.getClassLoader());
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the names of the main classes in a package, given with a final dot, and below it. */
  public static List<String> classes(String prefix) throws IOException {
    var pattern = "classpath*:" + prefix.replace('.', '/') + "**/*.class";
    var location = Linkage.class.getProtectionDomain().getCodeSource().getLocation();
    var tests = ResourceUtils.getFile(location).toPath();
    var names = new ArrayList<String>();
    for (var file : new PathMatchingResourcePatternResolver(LOADER).getResources(pattern)) {
      if (!file.isFile() || !file.getFile().toPath().startsWith(tests)) {
        names.add(new ClassReader(file.getContentAsByteArray()).getClassName().replace('/', '.'));
      }
    }
    return names;
  }

  /** Returns a line for each thing that is missing, beginning with its user without the prefix. */
  public static Set<String> findings(String prefix) throws IOException {
    var findings = new TreeSet<String>();
    for (var name : classes(prefix)) {
      var missing = new ArrayList<>(unimplemented(name));
      try (var file = LOADER.getResourceAsStream(name.replace('.', '/') + ".class")) {
        var pool = new ClassReader(Objects.requireNonNull(file));
        for (int i = 1; i < pool.getItemCount(); i++) {
          missing.addAll(unresolved(pool, pool.getItem(i)));
        }
      }
      missing.forEach(each -> findings.add(name.substring(prefix.length()) + " needs " + each));
    }
    return findings;
  }

  private static List<String> unresolved(ClassReader pool, int offset) {
    var buffer = new char[pool.getMaxStringLength()];
    return switch (offset == 0 ? 0 : pool.readByte(offset - 1)) {
      case UTF8 -> {
        var text = new StringBuilder();
        for (int i = 0; i < pool.readUnsignedShort(offset); i++) {
          text.append((char) pool.readByte(offset + 2 + i));
        }
        yield absent(DESCRIPTOR.matcher(text).results().map(match -> match.group(1)));
      }
      case CLASS -> absent(Stream.of(pool.readUTF8(offset, buffer)).filter(Linkage::isForeign));
      case FIELD, METHOD, INTERFACE_METHOD -> {
        var owner = pool.readClass(offset, buffer);
        int member = pool.getItem(pool.readUnsignedShort(offset + 2));
        var name = pool.readUTF8(member, buffer);
        var descriptor = pool.readUTF8(member + 2, buffer);
        yield !isForeign(owner) || owner.startsWith("java/") || has(owner, name + descriptor)
            ? List.of()
            : List.of(owner + "." + name + descriptor);
      }
      default -> List.of();
    };
  }

  private static boolean isForeign(String type) {
    return !type.startsWith("io/memberlist/") && !type.startsWith("[");
  }

  private static List<String> absent(Stream<String> types) {
    return types.filter(type -> !ClassUtils.isPresent(type.replace('/', '.'), LOADER)).toList();
  }

  /**
   * Reads class files, since reflection fails for a class with any optional type in a signature.
   */
  private static boolean has(String type, String member) {
    try (var file = LOADER.getResourceAsStream(type + ".class")) {
      if (file == null) {
        return true; // the type itself is reported
      }
      var reader = new ClassReader(file);
      var members = new Members();
      reader.accept(members, ClassReader.SKIP_CODE);
      return members.all.contains(member)
          || (!member.startsWith("<init>")
              && Stream.concat(
                      Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces()))
                  .anyMatch(parent -> has(parent, member)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Finds the abstract methods that an interface has lost in a later version. */
  private static List<String> unimplemented(String name) {
    try {
      var type = Class.forName(name, false, LOADER);
      return Modifier.isAbstract(type.getModifiers())
          ? List.of()
          : Stream.of(type.getMethods())
              .filter(method -> Modifier.isAbstract(method.getModifiers()))
              .map(method -> "to implement " + method)
              .toList();
    } catch (ClassNotFoundException | LinkageError e) {
      return List.of(); // the constant pool names what is missing
    }
  }

  private static final class Members extends ClassVisitor {

    final Set<String> all = new TreeSet<>();

    Members() {
      super(SpringAsmInfo.ASM_VERSION);
    }

    @Override
    public @Nullable FieldVisitor visitField(
        int access, String name, String descriptor, String signature, Object value) {
      all.add(name + descriptor);
      return null;
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      all.add(name + descriptor);
      return null;
    }
  }
}

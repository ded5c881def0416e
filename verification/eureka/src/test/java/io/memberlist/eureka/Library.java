package io.memberlist.eureka;

import java.io.File;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a program may or may not have on its class path, which is cut from that of the tests. */
enum Library {
  STARTER("memberlist-[^/]*(\\.jar|/target/classes)"),
  EUREKA_CLIENT("[^/]*eureka[^/]*\\.jar"),
  EUREKA_SERVER(
      "[^/]*(eureka-(server|core)|jersey|hk2|freemarker|dataformat-xml|jaxb|xml\\.bind|validation-api)[^/]*\\.jar"),
  RETRY("spring-retry-[^/]*\\.jar");

  private final String pattern;

  Library(String file) {
    pattern = ".*/" + file;
  }

  static String classPath(Set<Library> wanted) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry ->
            Stream.of(values())
                .allMatch(each -> wanted.contains(each) || !entry.matches(each.pattern)))
        .collect(Collectors.joining(File.pathSeparator));
  }
}

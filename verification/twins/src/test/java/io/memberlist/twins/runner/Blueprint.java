package io.memberlist.twins.runner;

import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.Configuration;

/** The classes, libraries and properties from which each instance of a program starts. */
final class Blueprint {

  /** These keep an instance on its machine, and save real time. */
  private static final List<String> DEFAULTS =
      List.of(
          "spring.application.name=shop",
          "spring.main.banner-mode=off",
          "spring.main.web-application-type=none",
          "spring.cache.type=caffeine",
          "spring.jpa.hibernate.ddl-auto=update",
          "spring.jpa.open-in-view=false",
          "server.address=127.0.0.1",
          "server.port=0",
          "memberlist.bind-addr=127.0.0.1",
          "memberlist.bind-port=0",
          "memberlist.discovery.hostname=shop.invalid", // A virtual address has no web server.
          "memberlist.secret-key=" + Base64.getEncoder().encodeToString(new byte[32]),
          "memberlist.leave.propagation-delay=0");

  private static final ImportCandidates AUTO_CONFIGURATIONS =
      ImportCandidates.load(AutoConfiguration.class, null);

  final List<Class<?>> classes = new ArrayList<>();
  final Set<Library> libraries = EnumSet.noneOf(Library.class);
  final List<String> properties = new ArrayList<>();

  Blueprint(Class<?> first, Class<?>... others) {
    classes.add(first);
    classes.addAll(List.of(others));
  }

  /** Returns an application of these classes. Without the starter, it gets {@link StandIns}. */
  static SpringApplication application(Twin twin, List<Class<?>> classes) {
    var application = new SpringApplication(Boot.class, Browser.class);
    application.addPrimarySources(classes);
    if (twin == Twin.PLAIN) {
      application.addPrimarySources(List.of(StandIns.class));
    }
    return application;
  }

  /** Returns the command line. The program's properties replace the defaults and {@code base}. */
  List<String> arguments(Twin twin, List<String> base, List<String> last) {
    var arguments = new LinkedHashMap<String, String>();
    var web =
        libraries.stream()
            .flatMap(library -> Stream.ofNullable(library.webApplicationType))
            .map(type -> "spring.main.web-application-type=" + type)
            .toList();
    Stream.of(DEFAULTS, List.of(exclusions(twin)), web, base, properties, last)
        .flatMap(List::stream)
        .forEach(property -> arguments.put(property.split("=", 2)[0], "--" + property));
    return List.copyOf(arguments.values());
  }

  private String exclusions(Twin twin) {
    var packages =
        libraries.stream().map(library -> "|" + library.packages).collect(Collectors.joining());
    var used =
        "org\\.springframework\\.(boot\\.(autoconfigure|jackson|cache)%s)\\..*".formatted(packages);
    return AUTO_CONFIGURATIONS.getCandidates().stream()
        .filter(
            name -> name.startsWith("io.memberlist.") ? twin == Twin.PLAIN : !name.matches(used))
        .collect(Collectors.joining(",", "spring.autoconfigure.exclude=", ""));
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @AutoConfigurationPackage(basePackages = "io.memberlist.twins")
  static class Boot {}
}

package io.memberlist.twins.runner;

import org.jspecify.annotations.Nullable;

/** What Spring Boot configures only for programs that ask, which keeps the others quick. */
public enum Library {
  MVC("boot\\.(tomcat|web|webmvc|servlet|http\\.converter)", "servlet"),
  WEBFLUX("boot\\.(tomcat|web|webflux|reactor|http\\.codec)", "reactive"),
  JDBC("boot\\.(jdbc|sql|transaction)", null),
  JPA("boot\\.(jdbc|sql|transaction|hibernate|jpa|persistence)", null),
  SECURITY("boot\\.security", null),
  QUARTZ("boot\\.quartz", null),
  LOAD_BALANCER("cloud", null);

  /** The packages of its auto-configurations, below {@code org.springframework}. */
  final String packages;

  final @Nullable String webApplicationType;

  Library(String packages, @Nullable String webApplicationType) {
    this.packages = packages;
    this.webApplicationType = webApplicationType;
  }
}

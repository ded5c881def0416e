<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.memberlist</groupId>
    <artifactId>memberlist-parent</artifactId>
    <version>1.0.0-SNAPSHOT</version>
  </parent>

  <artifactId>memberlist-cluster</artifactId>
  <name>Memberlist: cluster</name>
  <description>A coordinator, ownership of keys and requests to members, on the channels of memberlist-core.</description>

  <properties>
    <maven.javadoc.skip>false</maven.javadoc.skip>
    <module.name>io.memberlist.cluster</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.memberlist</groupId>
      <artifactId>memberlist-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Adds our test modules, except in the demo build. That build omits them, so Maven would warn of missing POMs. -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!building-memberlist-demo</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.memberlist</groupId>
          <artifactId>memberlist-test</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.memberlist</groupId>
          <artifactId>memberlist-campaigns</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- Mutation testing: measures how well the scenario tests cover the coordinator. See docs/dev/coordinator.md. -->
    <profile>
      <id>mutations</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <configuration>
              <targetClasses>
                <class>io.memberlist.cluster.internal.coordinator.Succession</class>
                <class>io.memberlist.cluster.internal.coordinator.DueTimes</class>
                <class>io.memberlist.cluster.internal.coordinator.DutyView</class>
                <class>io.memberlist.cluster.internal.coordinator.Fates</class>
                <class>io.memberlist.cluster.internal.coordinator.RunStarter</class>
                <class>io.memberlist.cluster.internal.coordinator.InheritedRuns</class>
                <class>io.memberlist.cluster.internal.coordinator.UnfinishedRuns</class>
                <class>io.memberlist.cluster.internal.coordinator.JoinWait</class>
                <class>io.memberlist.cluster.internal.runnow.RunRequests</class>
              </targetClasses>
              <targetTests>
                <class>io.memberlist.cluster.internal.coordinator.*ScenariosTest</class>
                <class>io.memberlist.cluster.RunNowTest</class>
              </targetTests>
              <mutators>
                <mutator>DEFAULTS</mutator>
                <mutator>REMOVE_CONDITIONALS</mutator>
              </mutators>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

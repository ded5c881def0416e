<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.memberlist</groupId>
  <artifactId>memberlist-parent</artifactId>
  <version>1.0.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Memberlist for Java</name>
  <description>Cluster membership by gossip, wire-compatible with HashiCorp's memberlist.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>
  <!-- who owns this domain may publish the group; change the four addresses if the sources are elsewhere -->
  <url>https://memberlist.io</url>
  <scm child.scm.url.inherit.append.path="false" child.scm.connection.inherit.append.path="false"
       child.scm.developerConnection.inherit.append.path="false">
    <url>https://memberlist.io/source</url>
    <connection>scm:git:https://memberlist.io/source</connection>
    <developerConnection>scm:git:https://memberlist.io/source</developerConnection>
  </scm>
  <developers>
    <developer>
      <name>The maintainers of Memberlist for Java</name>
      <organization>Memberlist for Java</organization>
      <organizationUrl>https://memberlist.io</organizationUrl>
    </developer>
  </developers>

  <modules>
    <module>memberlist-bom</module>
    <module>memberlist-core</module>
    <module>memberlist-simulator</module>
    <module>memberlist-test</module>
    <module>memberlist-spring-boot-ui</module>
    <module>memberlist-spring-boot-starter</module>
    <module>memberlist-spring-boot-starter-test</module>
    <module>sample-app</module>
    <module>verification/research</module>
    <module>memberlist-cli</module>
    <module>verification/compatibility</module>
    <module>verification/manual</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- surefire's @{argLine} is replaced by JaCoCo, where that runs -->
    <argLine/>
    <!-- for what ends before the optimizing compiler and the concurrent collector pay off, as most tests do -->
    <brief.jvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</brief.jvm>
    <test.jvm>${brief.jvm}</test.jvm>
    <!-- for what computes for a minute or two: the usual inlining costs the compiler more than it gains by then -->
    <simulation.jvm>-XX:+UseSerialGC -Xmx1g -Xmn400m -XX:InlineSmallCode=800 -XX:FreqInlineSize=80</simulation.jvm>
    <!-- spring-boot:run goes through all modules; only sample-app runs -->
    <spring-boot.run.skip>true</spring-boot.run.skip>
    <!-- tests against real peers and browsers: "optional" skips where a program is absent, "required" fails -->
    <externals>optional</externals>
    <!-- tests that take long have this tag; -Dfull runs them as well -->
    <excluded.tests>long</excluded.tests>
    <!-- tests provoke thousands of warnings; they go to target/surefire-reports -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- -DskipTests does not compile them either -->
    <skipTests>false</skipTests>
    <maven.test.skip>${skipTests}</maven.test.skip>
    <!-- the modules with a public API set this to false -->
    <maven.javadoc.skip>true</maven.javadoc.skip>

    <spring-boot.version>4.2.0</spring-boot.version>
    <!-- the release train for that Spring Boot -->
    <spring-cloud.version>2026.0.0</spring-cloud.version>
    <msgpack.version>0.9.12</msgpack.version>
    <dnsjava.version>3.7.1</dnsjava.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- 3.3.1 and 3.3.2 leave a DOM node behind for each row that leaves a list -->
    <lit-html.version>3.3.0</lit-html.version>
    <uplot.version>1.6.30</uplot.version>
    <axe-core.version>4.11.1</axe-core.version>
    <jgroups.version>5.5.7.Final</jgroups.version>
    <jmh.version>1.37</jmh.version>
    <archunit.version>1.4.2</archunit.version>
    <error-prone.version>2.42.0</error-prone.version>
    <nullaway.version>0.12.7</nullaway.version>
    <google-java-format.version>1.28.0</google-java-format.version>
    <!-- coverage is measured where it has a floor: tests that start processes of their own would write into one file -->
    <jacoco.skip>true</jacoco.skip>
    <coverage.line>0.95</coverage.line>
    <coverage.branch>0.90</coverage.branch>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.springframework.cloud</groupId>
        <artifactId>spring-cloud-dependencies</artifactId>
        <version>${spring-cloud.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.memberlist</groupId>
        <artifactId>memberlist-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.memberlist</groupId>
        <artifactId>memberlist-spring-boot-ui</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.memberlist</groupId>
        <artifactId>memberlist-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.memberlist</groupId>
        <artifactId>memberlist-simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.memberlist</groupId>
        <artifactId>memberlist-test</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.msgpack</groupId>
        <artifactId>msgpack-core</artifactId>
        <version>${msgpack.version}</version>
      </dependency>
      <dependency>
        <groupId>dnsjava</groupId>
        <artifactId>dnsjava</artifactId>
        <version>${dnsjava.version}</version>
        <!-- for DNSSEC only -->
        <exclusions>
          <exclusion>
            <groupId>org.bouncycastle</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes>
          <include>LICENSE</include>
          <include>NOTICE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- the usual way links every + when it is first used, which a command line feels -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.9.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <argLine>@{argLine} ${test.jvm} -Dfile.encoding=UTF-8</argLine>
            <excludedGroups>${excluded.tests}</excludedGroups>
            <trimStackTrace>false</trimStackTrace>
            <systemPropertyVariables>
              <externals>${externals}</externals>
              <java.awt.headless>true</java.awt.headless>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
              <manifestEntries>
                <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.1</version>
        </plugin>
        <plugin>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-maven-plugin</artifactId>
          <version>${spring-boot.version}</version>
          <configuration>
            <skip>${spring-boot.run.skip}</skip>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <!-- brief.jvm, as the tool wants it -->
            <additionalJOptions>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
              <additionalJOption>-J-XX:+UseSerialGC</additionalJOption>
            </additionalJOptions>
            <!-- without "missing": a tag that repeats the sentence above it helps nobody -->
            <doclint>all,-missing</doclint>
            <!-- would start another Maven for each sibling module whose Javadoc is not built yet -->
            <detectOfflineLinks>false</detectOfflineLinks>
            <failOnWarnings>true</failOnWarnings>
            <quiet>true</quiet>
            <excludePackageNames>io.memberlist.internal.*:io.memberlist.spring.internal</excludePackageNames>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.1.0</version>
          <configuration>
            <java>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
                <reflowLongStrings>false</reflowLongStrings>
              </googleJavaFormat>
            </java>
            <pom>
              <includes>
                <include>pom.xml</include>
              </includes>
              <trimTrailingWhitespace/>
              <endWithNewline/>
            </pom>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.jacoco</groupId>
          <artifactId>jacoco-maven-plugin</artifactId>
          <version>0.8.14</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- what takes how long (docs/figures.md) instead of what is right -->
    <profile>
      <id>benchmark</id>
      <properties>
        <test.jvm/>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <includes>
                <include>**/*Benchmark.java</include>
              </includes>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- everything that checks; -Dquick leaves it out while one is trying things -->
    <profile>
      <id>checks</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs>
                <arg>-XDstringConcat=inline</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <!-- each check is an error or off: nobody reads warnings, and they take half the time of compiling -->
                <arg>-Xplugin:ErrorProne
                  -XepDisableAllWarnings -XepExcludedPaths:.*/target/generated.* -Xep:BadComparable:ERROR
                  -Xep:CatchAndPrintStackTrace:ERROR -Xep:ClassCanBeStatic:ERROR -Xep:ClassNewInstance:ERROR
                  -Xep:DefaultCharset:ERROR -Xep:DoubleCheckedLocking:ERROR -Xep:EmptyCatch:ERROR
                  -Xep:EqualsUnsafeCast:ERROR -Xep:Finalize:ERROR -Xep:FallThrough:ERROR -Xep:Finally:ERROR
                  -Xep:HidingField:ERROR -Xep:InconsistentHashCode:ERROR -Xep:InputStreamSlowMultibyteRead:ERROR
                  -Xep:IntLongMath:ERROR -Xep:IterableAndIterator:ERROR -Xep:JdkObsolete:ERROR
                  -Xep:MissingCasesInEnumSwitch:ERROR -Xep:MissingOverride:ERROR
                  -Xep:ModifyCollectionInEnhancedForLoop:ERROR -Xep:NarrowingCompoundAssignment:ERROR
                  -Xep:NonAtomicVolatileUpdate:ERROR -Xep:OverrideThrowableToString:ERROR
                  -Xep:SynchronizeOnNonFinalField:ERROR -Xep:ThreadLocalUsage:ERROR -Xep:ThreadPriorityCheck:ERROR
                  -Xep:UnsynchronizedOverridesSynchronized:ERROR -Xep:UnusedMethod:ERROR -Xep:UnusedVariable:ERROR
                  -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true
                  -XepOpt:NullAway:HandleTestAssertionLibraries=true
                  -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Spec,org.springframework.beans.factory.annotation.Autowired</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${error-prone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.self="override">
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                    <arg>-Xplugin:ErrorProne -XepDisableAllWarnings -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireJavaVersion>
                      <version>[17,)</version>
                    </requireJavaVersion>
                    <requireMavenVersion>
                      <version>[3.9,)</version>
                      <message>Maven 3.9 or newer is needed: call ./mvnw, which brings it.</message>
                    </requireMavenVersion>
                    <dependencyConvergence/>
                    <bannedDependencies>
                      <excludes>
                        <exclude>io.netty</exclude>
                        <exclude>org.projectlombok</exclude>
                        <exclude>com.google.guava:guava:*:*:compile</exclude>
                        <!-- Spring 7 logs through commons-logging 1.3, which itself goes to SLF4J -->
                        <exclude>commons-logging:*:[,1.3)</exclude>
                        <exclude>log4j</exclude>
                      </excludes>
                    </bannedDependencies>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>check</goal>
                </goals>
                <!-- late, so that an unformatted line stops no spring-boot:run -->
                <phase>verify</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- everything that Maven Central wants, signed and ready to be uploaded: docs/dev/contributing.md -->
    <profile>
      <id>release</id>
      <properties>
        <maven.javadoc.skip>false</maven.javadoc.skip>
        <!-- nothing outside of the project changes -->
        <maven.install.skip>true</maven.install.skip>
        <altDeploymentRepository>release::file:${maven.multiModuleProjectDirectory}/target/repository</altDeploymentRepository>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <executions>
              <execution>
                <id>sbom</id>
                <phase>package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <id>signature</id>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- what takes longer: experiments, browsers, programs that must be installed, Javadoc, coverage -->
    <profile>
      <id>full</id>
      <activation>
        <property>
          <name>full</name>
        </property>
      </activation>
      <modules>
        <module>verification/interop</module>
      </modules>
      <properties>
        <excluded.tests/>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>public-api</id>
                <phase>verify</phase>
                <goals>
                  <goal>javadoc-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <!-- not those of libraries, which would take time only -->
                  <includes>
                    <include>io.memberlist.*</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>report</id>
                <goals>
                  <goal>report</goal>
                </goals>
                <phase>verify</phase>
              </execution>
              <execution>
                <id>floor</id>
                <phase>verify</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <rules>
                    <rule>
                      <limits>
                        <limit>
                          <counter>LINE</counter>
                          <minimum>${coverage.line}</minimum>
                        </limit>
                        <limit>
                          <counter>BRANCH</counter>
                          <minimum>${coverage.branch}</minimum>
                        </limit>
                      </limits>
                    </rule>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

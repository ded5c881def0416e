<configuration>
  <!-- our nodes log into one file; the thread's name tells whose line it is -->
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>target/interop.log</file>
    <append>false</append>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} [%thread] %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <root level="debug">
    <appender-ref ref="file"/>
  </root>
</configuration>

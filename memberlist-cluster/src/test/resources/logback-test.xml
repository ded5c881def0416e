<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- The campaigns of key rotation provoke thousands of refusals. -->
  <logger name="io.memberlist.cluster.keys" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>

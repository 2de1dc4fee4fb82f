<configuration>
  <!-- LogSetup looks up this appender by name, and limits it to warnings while a test has the log file open. -->
  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Ratis logs endless warnings while a node is down. Ticketing's own log lines report the important events. -->
  <logger name="org.apache.ratis" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="err"/>
  </root>
</configuration>

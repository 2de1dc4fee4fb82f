<configuration>
  <!-- Named as LogSetup names it, so that it stays at warnings while a test has the log file open. -->
  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- A node that is down makes Ratis warn without end; what matters of it is told in our own lines. -->
  <logger name="org.apache.ratis" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="err"/>
  </root>
</configuration>

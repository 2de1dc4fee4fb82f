<configuration>
  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <charset>${ticketing.stderr.encoding:-UTF-8}</charset>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %msg%n%ex{short}</pattern>
    </encoder>
  </appender>
  <!-- A node that is down makes Ratis warn without end; what matters of it is told in our own lines. -->
  <logger name="org.apache.ratis" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="err"/>
  </root>
</configuration>

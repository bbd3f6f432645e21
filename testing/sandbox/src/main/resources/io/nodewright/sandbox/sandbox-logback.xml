<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg %kvp%n%ex{short}</pattern>
    </encoder>
  </appender>
  <!-- The client tells that our kinds are alpha, and of watches that end and are taken up again: nothing to act on. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="ERROR" />
  <logger name="io.fabric8.kubernetes.client.dsl.internal.AbstractWatchManager" level="ERROR" />
  <logger name="io.fabric8.kubernetes.client.jdkhttp.JdkWebSocketImpl" level="ERROR" />
  <root level="INFO">
    <appender-ref ref="stderr" />
  </root>
</configuration>

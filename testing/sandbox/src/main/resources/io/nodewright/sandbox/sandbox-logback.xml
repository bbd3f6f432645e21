<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg %kvp%n%ex{short}</pattern>
    </encoder>
  </appender>
  <!-- Silences the client's warnings about alpha API versions and reconnecting watches, which need no action. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="ERROR" />
  <logger name="io.fabric8.kubernetes.client.dsl.internal.AbstractWatchManager" level="ERROR" />
  <logger name="io.fabric8.kubernetes.client.jdkhttp.JdkWebSocketImpl" level="ERROR" />
  <logger name="io.nodewright.sandbox.machine" level="${nodewright.hosts.log:-INFO}"/>
  <root level="INFO">
    <appender-ref ref="stderr" />
  </root>
</configuration>

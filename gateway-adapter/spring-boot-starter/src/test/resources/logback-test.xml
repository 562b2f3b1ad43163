<configuration>
    <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%level %logger{0} %msg%n</pattern>
        </encoder>
    </appender>
    <!-- The tests lose thousands of answers on purpose. -->
    <logger name="io.suanpan.spring.Outbox" level="OFF"/>
    <root level="ERROR">
        <appender-ref ref="out"/>
    </root>
</configuration>

<configuration>
    <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
    <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%level %logger{0} %msg %ex{1}%n</pattern>
        </encoder>
    </appender>
    <root level="ERROR">
        <appender-ref ref="out"/>
    </root>
</configuration>

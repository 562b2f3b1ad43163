<configuration>
    <!-- Standard output belongs to the verbs. What logback says of itself is for its developers. -->
    <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
    <appender name="text" class="ch.qos.logback.core.ConsoleAppender">
        <target>System.err</target>
        <encoder>
            <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{0} - %replace(%msg){'\R', ' '}%n</pattern>
        </encoder>
    </appender>
    <appender name="json" class="ch.qos.logback.core.ConsoleAppender">
        <target>System.err</target>
        <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
            <withFormattedMessage>true</withFormattedMessage>
            <withMessage>false</withMessage>
            <withArguments>false</withArguments>
            <withSequenceNumber>false</withSequenceNumber>
            <withNanoseconds>false</withNanoseconds>
            <withContext>false</withContext>
            <withMDC>false</withMDC>
        </encoder>
    </appender>
    <logger name="io.suanpan" level="info"/>
    <!-- Chronicle logs under the name of our subclass of its queue. -->
    <logger name="io.suanpan.journal.queue.ChronicleFiles" level="warn"/>
    <root level="warn">
        <appender-ref ref="${SUANPAN_LOG_FORMAT:-text}"/>
    </root>
</configuration>

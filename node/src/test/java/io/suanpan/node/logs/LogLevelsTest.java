package io.suanpan.node.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.core.joran.spi.JoranException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The program shows only the warnings of a library, also where it logs under the name of our subclass. */
class LogLevelsTest {
    @ParameterizedTest
    @CsvSource({"io.suanpan.node.Main,INFO", "net.openhft.chronicle.queue.impl.single.SingleChronicleQueue,WARN",
        "io.suanpan.journal.queue.ChronicleFiles$WriterBuilder$1,WARN"})
    void shouldShowOnlyTheWarningsOfLibraries(final String logger, final String level) throws JoranException {
        final LoggerContext context = new LoggerContext();
        final JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(LogLevelsTest.class.getResource("/io/suanpan/node/logback.xml"));
        assertEquals(Level.valueOf(level), context.getLogger(logger).getEffectiveLevel());
    }
}

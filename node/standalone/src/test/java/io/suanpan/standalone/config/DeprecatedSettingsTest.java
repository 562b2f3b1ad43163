package io.suanpan.standalone.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.suanpan.settings.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that only earlier builds showed: they work or warn, and never leave a cluster open. */
class DeprecatedSettingsTest {
    @TempDir
    private Path home;

    private StandaloneSettings read(final String text) throws IOException {
        return StandaloneSettings.read(Files.writeString(home.resolve("some.conf"), text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "node.planned-rate = 5000          | node.planned-rate: is deprecated and has no effect; remove it: suanpan plan",
        "ledger.history = 10               | ledger.history: is deprecated and has no effect; remove it: statements show",
        "cluster.credentials = \"\"        | cluster.credentials: is deprecated and has no effect; remove it: sessions use keys",
        "cluster.client.credentials = \"\" | cluster.client.credentials: is deprecated and has no effect; remove it: sessions use keys",
        "node.idle-strategy = park         | node.idle-strategy: park is deprecated; use doorbell or backoff"})
    void shouldWarnOnceAndKeepTheOtherSettings(final String setting, final String warning) throws IOException {
        final String text = "node.checkpoint-commands = 7\n" + setting;
        final List<String> warnings = new ArrayList<>();
        DeprecatedSettings.remove(ConfigFactory.parseString(text), warnings::add);
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).startsWith("String: 2: " + warning), warnings::toString);
        assertEquals(7, read(text).checkpointCommands());
    }

    @Test
    void shouldNotShowThemAmongTheDefaults() {
        final Config defaults = ConfigFactory.parseResources(StandaloneSettings.class, "reference.conf");
        assertEquals(defaults, DeprecatedSettings.remove(defaults, warning -> {
            throw new AssertionError(warning);
        }));
    }

    @Test
    void shouldPark() throws IOException {
        assertInstanceOf(SleepingIdleStrategy.class, read("node.idle-strategy = park").engine().idleStrategy().get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster.credentials", "cluster.client.credentials"})
    void shouldRefusePasswordsAndNameTheStep(final String name) {
        final String message = assertThrows(SettingsException.class, () -> read(name + " = /etc/suanpan/passwords")).getMessage();
        assertTrue(message.contains("some.conf: 1: " + name + ": is not supported"), message);
        assertTrue(message.contains("suanpan keys create") && message.contains("SUANPAN_KEY"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster.credentials = [a]", "cluster.client.credentials { file = a }", "node.idle-strategy = [park]"})
    void shouldRefuseValuesOfAnotherType(final String setting) {
        assertThrows(SettingsException.class, () -> read(setting));
    }
}

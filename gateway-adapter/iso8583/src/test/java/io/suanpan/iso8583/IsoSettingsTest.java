package io.suanpan.iso8583;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.ConfigFactory;
import java.io.File;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Errors in the settings file. */
class IsoSettingsTest {
    static IsoSettings example(final String changes) throws IOException {
        return new IsoSettings(
            ConfigFactory.parseString(changes).withFallback(ConfigFactory.parseFile(new File("../../examples/iso8583/adapter.conf"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        prot = 1                      | prot: no such setting
        port = 65536                  | port: must be an integer from 0 to 65535, is 65536
        hold-timeout = 7              | hold-timeout: must be 1000 ms to 360 days, is 7
        bitmap = bcd                  | bitmap: must be binary or hex, is bcd
        fields.55 = LVAR              | fields.55: must be 1 to 999, LLVAR, LLLVAR or LLLLVAR, is LVAR
        cards.patterns = []           | cards: needs accounts or patterns
        cards.patterns = ["62.*"]     | cards.patterns: must be a regular expression with one group, is 62.*
        cards.accounts { "62" = 1.5 } | cards.accounts: the account id in line 1 must be 1 to 2^63-1
        tls.certificate = a           | tls.certificate and tls.private-key: set both or none
        keys.file = a                 | keys.file: needs tls, because a switch identifies itself with a client certificate
        """)
    void shouldNameSettingAndRule(final String setting, final String error) {
        assertEquals(error, assertThrows(IllegalArgumentException.class, () -> example(setting)).getMessage());
    }
}

package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.SuanpanClient;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** Check at the start, when the client gets no answer at an open port. */
class LedgerCheckTest extends WalletFixture {
    /** A client bean of the application need not follow the settings, so they say nothing about its failure. */
    @Test
    void shouldBlameTheSettingsOnlyIfTheClientHasThem() throws Exception {
        final SuanpanProperties properties = new SuanpanProperties();
        properties.setAddresses(List.of(ledger.address()));
        properties.setTls(true);
        properties.setTimeout(Duration.ofSeconds(1));
        try (SuanpanClient own = SuanpanClient.at(ledger.address()).tls(SSLContext.getDefault()).connect()) {
            assertDoesNotThrow(() -> LedgerCheck.atStart(own, properties));
        }
        properties.setTimeout(Duration.ofMinutes(5));
        try (SuanpanClient client = SuanpanAutoConfiguration.client(properties, properties.getAddresses())) {
            final String message = assertThrows(IllegalStateException.class, () -> LedgerCheck.atStart(client, properties)).getMessage();
            assertTrue(message.contains("has no TLS"), message);
        }
    }
}

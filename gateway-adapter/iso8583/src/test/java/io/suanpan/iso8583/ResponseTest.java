package io.suanpan.iso8583;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares the response codes with the documentation. */
class ResponseTest {
    @Test
    void shouldDeclineWithTheDocumentedCodes() throws IOException {
        final String guide = Files.readString(Path.of("../../docs/integrate/iso8583.md"));
        final List<String> rules = Files.readAllLines(Path.of("../../docs/reference/money-rules.md"));
        for (final Reason reason : Reason.values()) {
            final String code = Response.declineCode(reason);
            final String row = rules.stream().filter(line -> line.matches(". [0-9]+ . `" + reason.text() + "` .*")).findFirst().orElse("");
            if (code == null) {
                assertFalse(row.contains("(T)"), row);
            } else {
                assertEquals(code, row.split("\\|", -1)[6].strip(), row);
                assertTrue(guide.contains("\n| " + code + " |"), code);
            }
        }
    }
}

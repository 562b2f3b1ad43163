package io.suanpan.backoffice.settle.stored;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PayoutStateTest {
    @Test
    void shouldFollowTheTableOfTheManual() throws IOException {
        final String page = Files.readString(Path.of("../../docs/reference/bills.md"));
        for (final PayoutState state : EnumSet.complementOf(EnumSet.of(PayoutState.MISMATCHED))) {
            final String row = EnumSet.range(Evidence.ACCEPTED, Evidence.CREDIT).stream().map(state::after)
                .map(next -> next == state ? " |" : ' ' + next.text() + " |")
                .collect(Collectors.joining("", "| " + state.text() + " |", "\n"));
            assertTrue(page.contains("\n" + row), row);
        }
    }

    @Test
    void shouldLetNoAnswerFreeMoney() {
        for (final PayoutState state : PayoutState.values()) {
            for (final Evidence evidence : EnumSet.complementOf(EnumSet.of(Evidence.CREDIT))) {
                assertTrue(state.freesMoney() || !state.after(evidence).freesMoney(), state + " " + evidence);
            }
        }
    }
}

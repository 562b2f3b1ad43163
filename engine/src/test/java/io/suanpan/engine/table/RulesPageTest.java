package io.suanpan.engine.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.ResultCode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Table of result codes in docs/reference/money-rules.md. */
class RulesPageTest {
    private final RulesPage page = RulesPage.read();

    @Test
    void shouldHaveEveryResultCodeWithItsNumber() {
        assertEquals(
            Arrays.stream(ResultCode.values()).map(code -> row(code.number(), code.text(), code.isTransient())).toList(),
            page.codes().stream().map(code -> row(code.number(), code.name(), code.usesUpId())).toList());
    }

    @Test
    void shouldMapEveryResultCodeAndSayWhy() {
        for (final RulesPage.Code code : page.codes()) {
            assertEquals(4, code.cells().size(), code.name());
            assertTrue(code.cells().get(1).matches("[245]\\d\\d"), code.name() + ": HTTP status");
            assertTrue(code.cells().get(2).matches("\\d\\d"), code.name() + ": ISO 8583 response code");
            assertTrue(code.cells().stream().noneMatch(String::isEmpty), code.name() + ": an empty cell");
        }
        final List<String> approved = page.codes().stream().filter(code -> code.cells().get(2).equals("00")).map(RulesPage.Code::name)
            .toList();
        assertEquals(List.of("ok", "exists"), approved);
    }

    @Test
    void shouldGiveTheResultOfFiveCallsInEveryStateOfAnOrder() {
        assertEquals(Stream.concat(Stream.of("none"), Stream.of(OrderState.values()).map(OrderState::text)).collect(Collectors.toSet()),
            page.states().keySet());
        page.states().forEach((state, cells) -> assertEquals(5, cells.size(), state));
    }

    private static String row(final int number, final String name, final boolean usesUpId) {
        return number + " " + name + (usesUpId ? " (T)" : "");
    }
}

package io.suanpan.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.node.SuanpanCommand;
import io.suanpan.node.cli.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

class HelpVerbTest {
    private static final int FIRST_PAGE = 50;

    private static String help(final String... line) {
        final StringWriter out = new StringWriter();
        assertEquals(0, new SuanpanCommand(Terminal.NONE, new PrintWriter(out, true), new PrintWriter(out, true)).run(line), out::toString);
        return out.toString();
    }

    @Test
    void shouldShowFewOptionsFirst() {
        final String page = help("bench", "--help");
        assertTrue(page.lines().count() <= FIRST_PAGE, page);
        assertTrue(page.contains("--rate=N") && page.contains("bench help run|cluster"), page);
        assertFalse(page.contains("--retained"), page);
    }

    @Test
    void shouldShowEachOptionInATopic() {
        final List<String> pages = Arrays.stream(HelpVerb.Topic.values()).map(topic -> help("bench", "help", topic.name())).toList();
        for (final OptionSpec option : new CommandLine(new BenchVerb()).getCommandSpec().options()) {
            final boolean isShown = !option.hidden() || option.description().length == 0
                || pages.stream().anyMatch(page -> page.contains("  " + option.longestName()));
            assertTrue(isShown, option::longestName);
        }
    }
}

package io.suanpan.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.node.SuanpanCommand;
import io.suanpan.node.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code suanpan plan} with the published reports. {@link BenchVerbTest} lets it measure. */
class PlanVerbTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory;

    @Test
    void shouldPlanTheManualsExampleAtOnce() throws IOException {
        final String example = Files.readString(Path.of("../docs/operate/plan.md")).split("\\$ \\./suanpan |…\n```", -1)[1];

        assertEquals(0, run(example.lines().findFirst().orElseThrow() + " --report " + directory), err::toString);

        assertTrue(out.toString().startsWith(example.split("\n", 2)[1]), () -> "docs/operate/plan.md must show:\n" + out);
        final String page = Files.readString(page());
        assertTrue(page.substring(0, page.indexOf("<h2>"))
            .matches("(?s).*>Machines<.*>Head-room<.*Machines against load.*against time.*--crossing.*--legs.*--lifetime.*"), page);
    }

    private Path page() {
        return Path.of(err.toString().split("The report is ", -1)[1].strip());
    }

    private int run(final String line) {
        return new SuanpanCommand(Terminal.NONE, new PrintWriter(out, true), new PrintWriter(err, true)).run(line.split(" ", -1));
    }
}

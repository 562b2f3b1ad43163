package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.node.SuanpanCommand;
import io.suanpan.node.cli.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs verbs on the files in a directory. A word that begins with @ names such a file. */
record Operator(Path home) {
    /** Runs a verb in this process, and returns all that it has printed. */
    String run(final int exitCode, final String line, final String... expected) {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text);
        assertEquals(exitCode, new SuanpanCommand(Terminal.NONE, out, out).run(words(line)), () -> line + ": " + text);
        Stream.of(expected).forEach(part -> assertTrue(text.toString().contains(part), () -> part + " is not in: " + text));
        return text.toString();
    }

    String[] words(final String line) {
        return Stream.of(line.split(" ")).map(word -> word.startsWith("@") ? home.resolve(word.substring(1)).toString() : word)
            .toArray(String[]::new);
    }
}

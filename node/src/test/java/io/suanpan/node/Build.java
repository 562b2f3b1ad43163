package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.process.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * Build of Suanpan whose programs a campaign starts.
 *
 * @param home directory of a released commit; null = this build
 */
record Build(Path home) {
    static final Build THIS = new Build(null);

    /** Builds a released commit from the repository's history, unless that was done before. */
    static Build released(final String commit) throws IOException, InterruptedException {
        final Process script = new ProcessBuilder("../.ci/released", commit).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        final String directory = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertEquals(0, script.waitFor(), ".ci/released " + commit);
        return new Build(Path.of(directory));
    }

    /** Prepares a subcommand. */
    ProcessBuilder suanpan(final String... args) {
        return home == null ? Program.process(args) : java(Main.class, "", args);
    }

    /** Prepares a class with the jars of a released commit, and one more part of the class path behind them. */
    ProcessBuilder java(final Class<?> main, final String more, final String... args) {
        // With the optimising compiler, 5dd34a37 calculates wrong hashes on some processors.
        final ProcessBuilder builder = ChildJvm.of(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"), main, args);
        final List<String> command = builder.command();
        command.removeIf(option -> option.matches("-(XX:SharedArchiveFile|Djava.library.path)=.*")); // of this build
        command.set(command.indexOf("-cp") + 1, home.resolve(".build/program") + "/*" + (more.isEmpty() ? "" : ":" + more));
        return builder;
    }
}

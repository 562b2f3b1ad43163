package io.suanpan.engine.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Programs that a test needs beyond those that README names. */
public final class Programs {
    private Programs() {}

    /** Returns the path of a program. Skips the test if it is not installed, which CI counts as a failure. */
    public static String require(final String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1)).map(directory -> Path.of(directory, name))
            .filter(Files::isExecutable).findFirst().orElseGet(() -> Assumptions.abort("needs the program " + name)).toString();
    }
}

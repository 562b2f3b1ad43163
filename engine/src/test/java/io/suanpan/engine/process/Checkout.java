package io.suanpan.engine.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** Source tree in which the tests run, for code that serves modules at different depths. */
public final class Checkout {
    private Checkout() {}

    /** Resolves a path against the top folder. */
    public static Path path(final String name) {
        return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
            .filter(folder -> Files.exists(folder.resolve("config/releases"))).findFirst().orElseThrow().resolve(name);
    }
}

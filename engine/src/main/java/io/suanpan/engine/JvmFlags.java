package io.suanpan.engine;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Flags of {@code config/jvm.flags}, with which the JVM gives Agrona and Chronicle access to internal packages. */
public final class JvmFlags {
    private static final Pattern ACCESS = Pattern.compile("--add-(opens|exports)=([^/]+)/([^=]+)=ALL-UNNAMED");

    private JvmFlags() {}

    /**
     * Checks that this JVM has the flags for an engine with a journal. Only members of a cluster also need {@code java.util.zip}.
     *
     * @throws IllegalStateException if one of them is missing; names all flags that are missing
     */
    public static void require() {
        require(flags().stream().filter(flag -> !flag.contains("/java.util.zip=") && !flag.contains("/jdk.internal.misc=")).toList());
    }

    /**
     * Checks that this JVM has the flag for an engine in memory, or for a client of a cluster.
     *
     * @throws IllegalStateException if it is missing; names all flags that are missing
     */
    public static void requireWithoutJournal() {
        require(List.of());
    }

    private static void require(final List<String> besideAgronas) {
        if (!isGiven("exports", "java.base", "jdk.internal.misc") || !missing(besideAgronas).isEmpty()) {
            throw new IllegalStateException("Java was started without flags that Suanpan needs. Add them to the java command: "
                + String.join(" ", missing(flags())) + ". An executable jar can name them in its manifest, as Add-Opens and Add-Exports");
        }
    }

    static List<String> missing(final List<String> flags) {
        return flags.stream().filter(flag -> {
            final Matcher access = ACCESS.matcher(flag);
            return access.matches() && !isGiven(access.group(1), access.group(2), access.group(3));
        }).toList();
    }

    private static boolean isGiven(final String kind, final String module, final String name) {
        final Module owner = ModuleLayer.boot().findModule(module).orElseThrow();
        final Module ours = JvmFlags.class.getModule();
        return kind.equals("opens") ? owner.isOpen(name, ours) : owner.isExported(name, ours);
    }

    static List<String> flags() {
        try (InputStream file = JvmFlags.class.getResourceAsStream("jvm.flags")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.suanpan.node.logs;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Log in JSON. Lines that a server prints must then be JSON too, so this stream passes them to the log. */
public final class JsonLog extends OutputStream {
    /** Environment variable that chooses the format; {@code logback.xml} reads it too. */
    public static final String VARIABLE = "SUANPAN_LOG_FORMAT";

    private static final String FORMAT = System.getenv().getOrDefault(VARIABLE, "text");

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final Consumer<String> log;

    private JsonLog(final Consumer<String> log) {
        this.log = log;
    }

    /** Reason why the environment variable is invalid; null = it is valid. */
    public static String fault() {
        return isOn() || FORMAT.equals("text") ? null : VARIABLE + ": must be text or json, is '" + FORMAT + "'";
    }

    /** Whether the log is in JSON. */
    public static boolean isOn() {
        return FORMAT.equals("json");
    }

    /** Creates a stream whose lines become messages of the level INFO. */
    public static PrintStream info() {
        return new PrintStream(new JsonLog(logger()::info), true, StandardCharsets.UTF_8);
    }

    /** Creates a stream whose lines become messages of the level ERROR. */
    public static PrintStream error() {
        return new PrintStream(new JsonLog(logger()::error), true, StandardCharsets.UTF_8);
    }

    /** Not a constant: subcommands that log nothing should not wait for the start of the log. */
    private static Logger logger() {
        return LoggerFactory.getLogger("io.suanpan.node");
    }

    @Override
    public void write(final int next) {
        if (next == '\n') {
            log.accept(line.toString(StandardCharsets.UTF_8));
            line.reset();
        } else {
            line.write(next);
        }
    }
}

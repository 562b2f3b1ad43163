package io.suanpan.http;

import io.suanpan.engine.ledger.books.UnbalancedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Faults inside the node, as clients see them: a plain message, and a number under which the node's log has the cause.
 * Clients see no paths, class names or exception messages. The same fault keeps its number and is logged once.
 * Thread-safe.
 */
public final class Incident {
    private static final Logger LOG = LoggerFactory.getLogger(Incident.class);
    private static final int REMEMBERED = 64;

    private static final Map<String, String> NUMBERS = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(final Map.Entry<String, String> eldest) {
            return size() > REMEMBERED;
        }
    };

    private Incident() {}

    /**
     * Logs a fault and describes it for clients.
     *
     * @param fault inside the node
     * @return such as {@code the node's disk is full (incident 5f3c09ab; see the node's log for the cause)}
     */
    public static String describe(final Throwable fault) {
        return plainly(fault) + " (incident " + number(fault) + "; see the node's log for the cause)";
    }

    private static String number(final Throwable fault) {
        synchronized (NUMBERS) {
            final String known = NUMBERS.get(fault.toString());
            if (known != null) {
                return known;
            }
            final String number = String.format(Locale.ROOT, "%08x", ThreadLocalRandom.current().nextInt());
            NUMBERS.put(fault.toString(), number);
            LOG.warn("A client received incident {}. Its cause:", number, fault);
            return number;
        }
    }

    private static String plainly(final Throwable fault) {
        for (Throwable cause = fault; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnbalancedException) {
                return "debits and credits differ";
            }
            if (cause instanceof OutOfMemoryError) {
                return "the node ran out of memory";
            }
            if (String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT).contains("no space left")) {
                return "the node's disk is full";
            }
            if (cause instanceof IOException || cause instanceof UncheckedIOException) {
                return "the node could not read or write";
            }
        }
        return "the node has an internal error";
    }
}

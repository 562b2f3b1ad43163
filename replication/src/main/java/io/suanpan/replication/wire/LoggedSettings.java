package io.suanpan.replication.wire;

import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.state.StateException;
import io.suanpan.journal.entry.Parameters;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Message with the settings that decide results. The first leader of a cluster puts its own into the log, before it can have forgotten
 * an id; in a cluster that began with older rules, the leader that switches them does. Each node that applies the log there
 * compares them with its own. A snapshot has them for all others.
 *
 * <pre>
 *  offset size
 *       0    4  magic "SPS1"
 *       4       the ledger's {@link Parameters}
 * </pre>
 */
public final class LoggedSettings {
    private static final int MAGIC = 0x31535053;
    private static final Map<String, String> NAMES = Map.of("remembers_all", "history.enabled", LedgerContext.KEEP_FOR, "history.keep-for",
        "retention_s", "ledger.retention");

    private final SortedMap<String, String> own;

    /** Takes the settings of this node's ledger. */
    public LoggedSettings(final LedgerContext ledger) {
        own = ledger.parameters();
    }

    /** Whether a member's message is of this kind. */
    public static boolean are(final DirectBuffer buffer, final int offset, final int length) {
        return length >= Integer.BYTES && buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN) == MAGIC;
    }

    /** Writes the message of this node. */
    public UnsafeBuffer message() {
        final byte[] lines = Parameters.encode(own);
        return new UnsafeBuffer(
            ByteBuffer.allocate(Integer.BYTES + lines.length).order(ByteOrder.LITTLE_ENDIAN).putInt(MAGIC).put(lines).array());
    }

    /**
     * Compares the message in the log with the settings of this node.
     *
     * @throws StateException if they differ; names each such setting
     */
    public void require(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] lines = new byte[length - Integer.BYTES];
        buffer.getBytes(offset + Integer.BYTES, lines);
        final String differences = differences(own, Parameters.decode(lines));
        if (!differences.isEmpty()) {
            throw new StateException(differences + ". This node could answer otherwise than the others, so it does not join. Correct its"
                + " settings, empty its directory, and start it again");
        }
    }

    /** Names each setting that differs between the parameters of this node and of another; empty = none does. */
    public static String differences(final Map<String, String> own, final Map<String, String> logged) {
        return Stream.concat(own.keySet().stream(), logged.keySet().stream()).distinct()
            .filter(name -> !value(own, name).equals(value(logged, name)))
            .map(name -> NAMES.getOrDefault(name, "ledger." + name.replace('_', '-')) + " is " + value(own, name) + " here, but "
                + value(logged, name) + " in the cluster")
            .collect(Collectors.joining("; "));
    }

    private static String value(final Map<String, String> parameters, final String name) {
        return parameters.getOrDefault(name, "0") + (name.endsWith("_s") ? " s" : "");
    }
}

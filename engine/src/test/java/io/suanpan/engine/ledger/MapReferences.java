package io.suanpan.engine.ledger;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.log.ReferenceLog;
import io.suanpan.engine.wire.ReferenceFrames;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/** References in memory, by the timestamps of their records. */
public final class MapReferences implements ReferenceLog {
    private final Map<Long, Map.Entry<String, Id128>> records = new TreeMap<>();

    @Override
    public synchronized void append(
        final long timestamp, final long idLo, final long idHi, final UnsafeBuffer buffer, final int offset) {
        final byte[] text = new byte[ReferenceFrames.MAX_BYTES];
        buffer.getBytes(offset, text);
        records.put(timestamp, Map.entry(new String(text, StandardCharsets.UTF_8).replace("\0", ""), new Id128(idHi, idLo)));
    }

    @Override
    public synchronized String of(final long timestamp) {
        return records.containsKey(timestamp) ? records.get(timestamp).getKey() : null;
    }

    @Override
    public synchronized List<Id128> find(final String reference, final int most) {
        return records.values().stream().filter(entry -> entry.getKey().equals(reference)).map(Map.Entry::getValue).distinct()
            .limit(most).toList();
    }

    @Override
    public void continueAfter(final long ordinal, final long timestamp) {
        // These tests lose no references.
    }

    @Override
    public void fsync() {
        // everything is in memory
    }
}

package io.suanpan.node.restore;

import io.suanpan.access.KeyFile;
import io.suanpan.access.KeyRow;
import io.suanpan.access.KeysNote;
import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.file.JournalFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/** Keys as the journal of restored books shows them. It can be newer than their file of keys. */
public final class JournaledKeys {
    /** Time of the revocation of each key that no node has accepted since. */
    private final Map<Integer, Instant> revoked = new HashMap<>();
    private int highest;
    private long lastUseNs;

    private JournaledKeys() {}

    /** Notes the numbers that the journal of a data directory has used, and repeats its revocations in that directory's file of keys. */
    public static void applyTo(final Path data) throws IOException {
        final JournaledKeys journaled = new JournaledKeys();
        journaled.read(data);
        KeysNote.in(data).add(journaled.highest, Instant.EPOCH.plusNanos(journaled.lastUseNs));
        final KeyFile file = new KeyFile(data.resolve("keys"));
        for (final KeyRow row : file.read()) {
            if (row.revokedAt() == null && !journaled.revoked.getOrDefault(row.number(), Instant.MIN).isBefore(row.createdAt())) {
                file.revoke(row.name());
            }
        }
    }

    /** As {@link #applyTo(Path)}, with the keys of the ledger's postings too. A cluster's backup has no journal before its snapshot. */
    static void applyTo(final Path data, final Ledger ledger) throws IOException {
        applyTo(data);
        KeysNote.in(data).add(ledger.highestKey(), Instant.EPOCH.plusNanos(ledger.timestamp()));
    }

    /** The recovery has checked all that follows the snapshot. Damage in an older file must not stop a restore. */
    private void read(final Path data) {
        long last = 0;
        for (final JournalFile file : JournalFiles.of(data).list()) {
            if (file.firstSequence() > last) {
                try (JournalReader reader = JournalReader.open(data, file.firstSequence(), Long.MAX_VALUE)) {
                    while (reader.next()) {
                        final FrameWindow frames = reader.entry().frames();
                        for (int i = 0; i < frames.count(); i++) {
                            onFrame(frames.buffer(), frames.offset(i));
                        }
                    }
                    last = reader.lastSequence();
                }
            }
        }
    }

    private void onFrame(final UnsafeBuffer buffer, final int offset) {
        final boolean isRevoked = Act.KEY_REVOKED.isAt(buffer, offset);
        final boolean isAccepted = Act.KEY_ACCEPTED.isAt(buffer, offset);
        final int key = (isRevoked || isAccepted ? (int) CommandFrame.idHi(buffer, offset) : KeyFrames.author(buffer, offset))
            & KeyFrames.KEY;
        if (key != 0) {
            highest = Math.max(highest, key);
            lastUseNs = CommandFrame.timestamp(buffer, offset);
        }
        if (isRevoked) {
            revoked.put(key, Instant.EPOCH.plusNanos(lastUseNs));
        } else if (isAccepted) {
            revoked.remove(key);
        }
    }
}

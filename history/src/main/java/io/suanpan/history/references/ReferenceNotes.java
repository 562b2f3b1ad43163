package io.suanpan.history.references;

import io.suanpan.engine.command.Id128;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.Notes;
import io.suanpan.history.filters.IdHash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * References as the rules of version 2 store them: two {@link Notes} for each record. One has the text by the time of the record, the
 * other the id by the hash of the text. After a return to an earlier ordinal, a note can name an id that is not there.
 */
public final class ReferenceNotes {
    /** Chain of the texts. No account has it. */
    public static final long TEXTS = 1;
    /** Time of the note in {@link #TEXTS} that says how many records were made before this history began. No record has it. */
    public static final long BEGINNING = 0;

    private static final int ID_BYTES = 2 * Long.BYTES;
    private static final long FNV_OFFSET = 0xCBF2_9CE4_8422_2325L;

    private ReferenceNotes() {}

    /** Writes the references of a ring before a number, without syncing them. */
    public static void write(final BlockFiles files, final ReferenceRing ring, final long end) throws RocksDBException {
        files.writeBatch((batch, notes) -> {
            for (long number = ring.removed(); number < end; number++) {
                add(ring.read(number), batch, notes);
            }
        });
    }

    private static void add(final Referenced reference, final WriteBatch batch, final ColumnFamilyHandle notes) throws RocksDBException {
        final byte[] text = reference.text().getBytes(StandardCharsets.UTF_8);
        final Map<Long, Id128> legs = new TreeMap<>();
        reference.addTo(legs);
        for (final Map.Entry<Long, Id128> leg : legs.entrySet()) {
            batch.put(notes, Notes.key(TEXTS, leg.getKey()), text);
            batch.put(notes, Notes.key(chain(text), leg.getKey()), ByteBuffer.allocate(ID_BYTES + text.length)
                .putLong(leg.getValue().hi()).putLong(leg.getValue().lo()).put(text).array());
        }
    }

    /** Text of a record's reference; null = no note has it. */
    public static String of(final BlockFiles files, final long timestamp) {
        final byte[] text = files.note(TEXTS, timestamp);
        return text == null ? null : new String(text, StandardCharsets.UTF_8);
    }

    /** Adds the ids of the oldest records with a text, by their timestamps. */
    public static void find(final BlockFiles files, final String text, final int most, final Map<Long, Id128> found) {
        files.forEachNote(chain(text.getBytes(StandardCharsets.UTF_8)), most, (timestamp, note) -> {
            if (text(note).equals(text)) {
                found.put(timestamp, id(note));
            }
        });
    }

    /** Chain of the records with a reference, and of a few others: its FNV-1a hash, with a bit that no account's chain has. */
    private static long chain(final byte[] text) {
        long hash = FNV_OFFSET;
        for (final byte one : text) {
            hash = (hash ^ (one & 0xFF)) * IdHash.FNV_PRIME;
        }
        return hash | Long.MIN_VALUE;
    }

    /** Text of a note that has an id. Another text can have the same hash. */
    private static String text(final byte[] note) {
        return new String(note, ID_BYTES, note.length - ID_BYTES, StandardCharsets.UTF_8);
    }

    private static Id128 id(final byte[] note) {
        final ByteBuffer id = ByteBuffer.wrap(note);
        return new Id128(id.getLong(), id.getLong());
    }
}

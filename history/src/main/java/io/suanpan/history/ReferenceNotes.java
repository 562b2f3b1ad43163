package io.suanpan.history;

import io.suanpan.engine.command.Id128;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * {@link Notes} about references, two for each: its text by the time of its record, and its record's id by the hash of the
 * text. After a return to an earlier ordinal, a note can name an id that is not there.
 */
final class ReferenceNotes {
    /** Chain of the texts. No account has it. */
    static final long TEXTS = 1;
    /** Time of the note in {@link #TEXTS} that says how many records were made before this history began. No record has it. */
    static final long BEGINNING = 0;

    private static final int ID_BYTES = 2 * Long.BYTES;
    private static final long FNV_OFFSET = 0xCBF2_9CE4_8422_2325L;
    private static final long FNV_PRIME = 0x100_0000_01B3L;

    private ReferenceNotes() {}

    static void add(final ReferenceRing.Entry entry, final WriteBatch batch, final ColumnFamilyHandle notes) throws RocksDBException {
        final byte[] text = entry.text().getBytes(StandardCharsets.UTF_8);
        batch.put(notes, Notes.key(TEXTS, entry.timestamp()), text);
        batch.put(notes, Notes.key(chain(text), entry.timestamp()), ByteBuffer.allocate(ID_BYTES + text.length)
            .putLong(entry.id().hi()).putLong(entry.id().lo()).put(text).array());
    }

    /** Chain of the records with a reference, and of a few others: its FNV-1a hash, with a bit that no account's chain has. */
    static long chain(final byte[] text) {
        long hash = FNV_OFFSET;
        for (final byte one : text) {
            hash = (hash ^ (one & 0xFF)) * FNV_PRIME;
        }
        return hash | Long.MIN_VALUE;
    }

    /** Text of a note that has an id. Another text can have the same hash. */
    static String text(final byte[] note) {
        return new String(note, ID_BYTES, note.length - ID_BYTES, StandardCharsets.UTF_8);
    }

    static Id128 id(final byte[] note) {
        final ByteBuffer id = ByteBuffer.wrap(note);
        return new Id128(id.getLong(), id.getLong());
    }
}

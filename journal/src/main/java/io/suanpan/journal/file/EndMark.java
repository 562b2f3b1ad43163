package io.suanpan.journal.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Mark behind the last document of a closed file. Chronicle writes it when it rolls, but not always when a start begins a new file.
 * A file without it is never archived, and neither are the later ones.
 */
public final class EndMark {
    private static final int WORD = 0xC000_0000;

    private EndMark() {}

    /** Closes a complete file, unless it is closed already. */
    public static void write(final Path file) {
        try (JournalWalk walk = new JournalWalk(List.of(new JournalFile(file)))) {
            while (walk.next()) {
                // to its end
            }
            if (walk.fault() == null && !walk.ended()) {
                write(file, walk.place().offset());
            }
        }
    }

    private static void write(final Path file, final long offset) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(0, WORD), offset);
            channel.force(false);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot close " + file, e);
        }
    }
}

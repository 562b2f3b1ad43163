package io.suanpan.journal.entry;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** CRC32C of parts of one piece of memory. Single thread; does not allocate after construction. */
public final class Checksums {
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer memory;

    /** Creates the checksums of a buffer. They do not change its position and limit. */
    public Checksums(final ByteBuffer memory) {
        this.memory = memory.duplicate();
    }

    /** Checksum of the bytes from an offset on. */
    public int of(final int offset, final int length) {
        crc.reset();
        crc.update(memory.limit(offset + length).position(offset));
        return (int) crc.getValue();
    }
}

package io.suanpan.history.blocks;

import io.suanpan.history.pace.Steps;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/** File of blocks that is being written, in the order of its keys. Writer thread. */
public final class BlockWriter implements AutoCloseable {
    private final SstFileWriter writer;
    private final Path file;
    private final Steps steps;
    private final ByteBuffer key = ByteBuffer.allocateDirect(BlockFiles.KEY_BYTES);
    private boolean isFinished;

    BlockWriter(final EnvOptions environment, final Options options, final Path file, final Steps steps) throws RocksDBException {
        this.steps = steps;
        this.file = file;
        writer = new SstFileWriter(environment, options);
        try {
            writer.open(file.toString());
        } catch (final RocksDBException e) {
            writer.close();
            throw e;
        }
    }

    /** Writes a block from a direct buffer. */
    public void put(final long number, final long hash, final long ordinal, final ByteBuffer block) throws RocksDBException {
        key.clear().putLong(number).putLong(hash).putLong(ordinal).flip();
        steps.onWritten(file, block.remaining());
        writer.put(key, block);
        steps.between();
    }

    /** Finishes the file and syncs it to disk. Returns its path. */
    public String finish() throws RocksDBException {
        writer.finish();
        isFinished = true;
        return file.toString();
    }

    @Override
    public void close() {
        writer.close();
        if (!isFinished) {
            IoUtil.delete(file.toFile(), true);
        }
    }
}

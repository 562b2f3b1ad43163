package io.suanpan.journal.file;

import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** Any system, through the JDK alone. A disk that another program fills can end the process. */
final class PlainJdk implements OperatingSystem {
    static final OperatingSystem SYSTEM = new PlainJdk();

    @Override
    public Path memoryDirectory() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    @Override
    public Optional<String> bootId() {
        return Optional.empty();
    }

    @Override
    public FileChannel openDirect(final Path file, final StandardOpenOption use) {
        return null;
    }

    @Override
    public PageCache.Calls pageCache() {
        return null;
    }

    @Override
    public void advise(final long address, final long bytes, final Advice advice) {
        // Only speed depends on it.
    }

    @Override
    public void release(final Path file, final long offset) {
        // No blocks were reserved.
    }

    @Override
    public boolean allocate(final Path file, final long offset, final long bytes) throws IOException {
        if (!FileLookup.exists(file)) { // closing an existing file would end this process's locks on it
            FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE).close();
        }
        return false;
    }
}

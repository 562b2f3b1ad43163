package io.suanpan.history.index;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.IndexFiles;
import io.suanpan.history.filters.SearchCounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * Directory with the index of a history's old ids. Any set of its files is valid. One thread at a time changes it; any thread searches.
 */
public final class OldIds implements AutoCloseable {

    private static final ThreadLocal<IndexSearch> SEARCHES = ThreadLocal.withInitial(IndexSearch::new);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);

    final Path directory;
    final IndexShape shape;
    final long salt;
    final SearchCounts counts;

    private final LongUnaryOperator witnesses;
    private final Consumer<String> warnings;
    private volatile Layers layers = new Layers(List.of(), 0);

    /**
     * Begins without files; see {@link #open}.
     *
     * @param witnesses returns a hash of the row with an ordinal; 0 = it cannot be read
     */
    public OldIds(
        final Path history, final IndexShape shape, final long salt, final SearchCounts counts, final LongUnaryOperator witnesses,
        final Consumer<String> warnings) {
        this.directory = history.resolve(IndexFiles.DIRECTORY);
        this.shape = shape;
        this.salt = salt;
        this.counts = counts;
        this.witnesses = witnesses;
        this.warnings = warnings;
    }

    /** Opens the files that belong to the rows after an ordinal, and deletes all others. It reads only their headers. */
    public void open(final long after) throws IOException {
        final List<IndexFile> found = new ArrayList<>();
        final Map<Long, Long> read = new HashMap<>();
        try (Stream<Path> all = FileLookup.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            for (final Path path : all.filter(FileLookup::isRegularFile).toList()) {
                final IndexName name = IndexName.parse(path.getFileName().toString());
                if (name != null && name.witness() == read.computeIfAbsent(name.last(), witnesses::applyAsLong)) {
                    found.add(open(name));
                } else {
                    Files.delete(path);
                }
            }
        }
        replace(found, after);
    }

    /** Begins this thread's search. The caller must close it before it begins another. */
    public IndexSearch search() {
        Layers now = layers;
        while (!now.users.enter()) {
            now = layers;
        }
        return SEARCHES.get().begin(this, now);
    }

    /** Last row of any file. */
    public long last() {
        return layers.last;
    }

    public boolean isEmpty() {
        return layers.files.isEmpty();
    }

    /** Returns true if the index answers nearly all searches for some rows, so that their runs need no filter. */
    public boolean covers(final long after, final long last) {
        return layers.covers(after, last);
    }

    /** Last row of the index's beginning that has no hole. */
    public long wholeUpTo() {
        final Layers now = layers;
        return now.holes.keySet().stream().mapToLong(Layers.Hole::after).min().orElse(now.last);
    }

    public long bytes() {
        return layers.files.stream().mapToLong(IndexFile::bytes).sum();
    }

    /** Forgets the rows after an ordinal. A file keeps their keys, which only causes searches. */
    public void cutAfter(final long ordinal) throws IOException {
        final long last = shape.wholeUpTo(ordinal);
        final long witness = isEmpty() ? 0 : witnesses.applyAsLong(last);
        final List<IndexFile> kept = new ArrayList<>();
        for (final IndexFile file : layers.files) {
            if (file.name.last() <= last) {
                kept.add(file);
            } else if (file.name.after() < last && witness != 0) {
                final IndexName shorter = file.name.cutAfter(last, witness);
                Files.move(directory.resolve(file.name.text()), directory.resolve(shorter.text()));
                kept.add(open(shorter));
            }
        }
        replace(kept, Math.min(layers.after, ordinal));
    }

    @Override
    public void close() {
        switchTo(new Layers(List.of(), 0)).files.forEach(IndexFile::close);
    }

    Layers layers() {
        return layers;
    }

    IndexName name(final int kind, final long after, final long last, final int bits, final int part) throws IOException {
        final long witness = layers.files.stream().filter(file -> file.name.last() == last).mapToLong(file -> file.name.witness())
            .findAny().orElseGet(() -> witnesses.applyAsLong(last));
        if (witness == 0) {
            throw new IOException("record " + last + " cannot be read");
        }
        return new IndexName(kind, after, last, bits, part, witness, ThreadLocalRandom.current().nextLong());
    }

    /** Lets searches use a finished file. */
    IndexFile add(final IndexName name) throws IOException {
        final IndexFile file = open(name);
        replace(Stream.concat(layers.files.stream(), Stream.of(file)).toList(), layers.after);
        return file;
    }

    /** Continues with those of some files that are whole and useful for the rows after an ordinal. Deletes all others. */
    void replace(final Collection<IndexFile> files, final long after) throws IOException {
        final Set<IndexFile> unused = new HashSet<>(files);
        unused.addAll(switchTo(new Layers(files.stream().filter(file -> !file.isDamaged).toList(), after)).files);
        unused.removeAll(layers.files);
        unused.forEach(IndexFile::close);
        for (final IndexFile file : unused) {
            final Path path = directory.resolve(file.name.text());
            if (file.isDamaged) {
                warnings.accept(path + " is damaged. No record is lost: the node makes it again, and is slower until then. Check the disk");
            }
            Files.deleteIfExists(path);
        }
    }

    /** Waits until all searches have ended that have begun so far. */
    void awaitSearches() {
        switchTo(new Layers(layers.files, layers.after));
    }

    /** Returns the former layers, when their last search has ended. */
    private Layers switchTo(final Layers next) {
        final Layers former = layers;
        layers = next;
        former.users.close();
        while (!former.users.isEmptyForEver()) {
            LockSupport.parkNanos(PAUSE_NS);
        }
        return former;
    }

    private IndexFile open(final IndexName name) throws IOException {
        final Path path = directory.resolve(name.text());
        final long seed = name.seed(salt, shape);
        return name.kind() == IndexName.KEYS ? new KeyFile(name, path, seed, shape) : new MarkFile(name, path, seed);
    }
}

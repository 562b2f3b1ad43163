package io.suanpan.backoffice.night;

import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.input.file.BadInputException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/**
 * Directory with the results of one end-of-day plan. It is only a cache, and is locked for one process. Each file is replaced atomically.
 *
 * @param lock null = it is only read
 */
record NightDirectory(Path path, FileChannel lock) implements Closeable {
    /** File that ties it to its plan: the plan's path, and then a line for each channel that it has had. */
    private static final String OWNER = "plan.txt";

    /** Work that can be repeated. */
    @FunctionalInterface
    interface Work {
        /** Returns whether nothing is left to do. */
        boolean finish() throws IOException;
    }

    /** Locks the directory of a plan. */
    static NightDirectory open(final NightPlan plan) throws IOException {
        final Path path = DurableFiles.createDirectories(plan.directory());
        final NightDirectory directory = new NightDirectory(path,
            FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        try {
            if (!directory.takeLock()) {
                throw new IOException(path + ": another end-of-day run is using this directory. Wait until it ends");
            }
            directory.tie(plan);
            FileTree.delete(directory.work()); // a killed run has left its files
            return directory;
        } catch (final IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /** Opens it for a reader that changes nothing. */
    static NightDirectory forReading(final NightPlan plan) throws IOException {
        final NightDirectory directory = new NightDirectory(plan.directory(), null);
        if (FileLookup.exists(directory.file(OWNER))) {
            directory.tie(plan);
        }
        return directory;
    }

    Path file(final String name) {
        return path.resolve(name);
    }

    Path file(final LocalDate date, final String name) {
        return path.resolve(date.toString()).resolve(name);
    }

    /** Mark that saves a run from confirming a currency's accounts again on the same evidence. */
    Path confirmed(final int ledger) {
        return file("confirmed-" + ledger + ".txt");
    }

    Path proof(final int ledger, final LocalDate date) {
        return file(date, "proof-" + ledger + ".txt");
    }

    /** Deletes the bank reconciliations of a currency from a date on, because something that they rest on has changed. */
    void forgetProofs(final int ledger, final LocalDate first, final LocalDate today) throws IOException {
        for (LocalDate date = today; !date.isBefore(first); date = date.minusDays(1)) {
            if (FileLookup.exists(proof(ledger, date))) {
                DurableFiles.delete(proof(ledger, date));
            }
        }
    }

    /** Directory for temporary files. */
    Path work() throws IOException {
        return DurableFiles.createDirectories(file("work"));
    }

    /** Reads a small file; empty = it does not exist. */
    static String read(final Path file) throws IOException {
        return FileLookup.exists(file) ? Files.readString(file) : "";
    }

    /** Does some work, unless a mark says that it was finished with the same stamp. The mark only saves time. */
    static void once(final Path mark, final String stamp, final Work work) throws IOException {
        if (!read(mark).equals(stamp) && work.finish()) {
            write(mark, stamp);
        }
    }

    static void write(final Path file, final String text) throws IOException {
        DurableFiles.createDirectories(file.getParent());
        DurableFiles.write(file, text);
    }

    /** Replaces a table for people. */
    static void write(final Path path, final List<String> columns, final Receiver<Sheet> rows) throws IOException {
        try (WholeFile file = new WholeFile(path)) {
            final Sheet sheet = SheetFormat.CSV.open(file.stream(), "", columns);
            rows.take(sheet);
            sheet.finish();
            file.complete();
        }
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }

    private boolean takeLock() throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (final OverlappingFileLockException e) {
            return false;
        }
    }

    /** The results of another plan, account or currency would hide this one's breaks. A channel without results can still change. */
    private void tie(final NightPlan plan) throws IOException {
        final Path owner = file(OWNER);
        final List<String> known = read(owner).lines().toList();
        final List<String> lines = new ArrayList<>(known);
        final String own = path.toRealPath().relativize(plan.file().toAbsolutePath().getParent().toRealPath())
            .resolve(plan.file().getFileName()).toString();
        if (lines.isEmpty()) {
            lines.add(own);
        }
        if (!lines.getFirst().equals(own)) {
            throw new BadInputException(path + ": belongs to the plan " + lines.getFirst() + ". Give each plan its own directory. If you "
                + "have only moved or renamed the plan, delete " + owner);
        }
        for (final Channel channel : plan.channels()) {
            final String line = channel.name() + " has account " + channel.account() + " in ledger " + channel.money().ledger();
            final String other = lines.stream().skip(1).filter(each -> each.startsWith(channel.name() + ' ')).findAny().orElse(line);
            if (!other.equals(line) && new ChannelResults(channel, this).next().isAfter(channel.firstDate())) {
                throw new BadInputException(path + ": has results in which " + other + ". Give a channel with another account a new name");
            }
            if (!lines.contains(line)) {
                lines.remove(other);
                lines.add(line);
            }
        }
        if (lock != null && !lines.equals(known)) {
            write(owner, String.join("\n", lines) + '\n');
        }
    }
}

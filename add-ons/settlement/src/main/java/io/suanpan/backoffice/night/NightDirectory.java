package io.suanpan.backoffice.night;

import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.input.InputFile;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Directory with the results of the end-of-day run, and the decisions of operators. It is locked for one process. Each file is replaced
 * atomically.
 */
final class NightDirectory implements Closeable {
    private static final String DECISIONS = "decisions.txt";
    private static final String ACCEPTED = "accepted ";
    private static final String CLEARED = "cleared ";
    private static final String WAITING = "waiting ";
    private static final String CHARGED = "charged ";

    private final Path path;
    private final FileChannel lock;
    private final boolean isDraft;
    private final Set<String> decisions = new LinkedHashSet<>();

    NightDirectory(final Path path) throws IOException {
        this(path, false);
    }

    private NightDirectory(final Path path, final boolean isDraft) throws IOException {
        this.isDraft = isDraft;
        this.path = DurableFiles.createDirectories(path);
        lock = FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (!takeLock()) {
                throw new IOException(path + ": another end-of-day run is using this directory. Wait until it ends");
            }
            readDecisions();
            FileTree.delete(work()); // a killed run has left its files
        } catch (final IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Fills an empty directory with what a plan's own knows up to a date. A run on it changes nothing in that one, and books nothing. */
    static NightDirectory draft(final NightPlan plan, final Path empty, final LocalDate last) throws IOException {
        final Path original = plan.directory().toAbsolutePath();
        for (final String name : Stream.concat(Stream.of(DECISIONS), plan.channels().stream().map(Corrections::name)).toList()) {
            if (FileLookup.exists(original.resolve(name))) {
                Files.copy(original.resolve(name), empty.resolve(name));
            }
        }
        for (LocalDate date = plan.firstDate(); !date.isAfter(last); date = date.plusDays(1)) {
            for (final Channel channel : plan.channels()) {
                final Path items = Path.of(date.toString(), ChannelReconciliation.name(channel));
                if (FileLookup.exists(original.resolve(items))) {
                    Files.createDirectories(empty.resolve(date.toString()));
                    Files.createSymbolicLink(empty.resolve(items), original.resolve(items));
                    final Path exceptions = items.resolveSibling(ChannelExceptions.name(channel));
                    if (FileLookup.exists(original.resolve(exceptions))) {
                        Files.copy(original.resolve(exceptions), empty.resolve(exceptions));
                    }
                    final Path rows = items.resolveSibling(RowFingerprints.name(channel));
                    if (FileLookup.exists(original.resolve(rows))) {
                        Files.createSymbolicLink(empty.resolve(rows), original.resolve(rows));
                    }
                }
            }
        }
        return new NightDirectory(empty, true);
    }

    boolean isDraft() {
        return isDraft;
    }

    Path file(final String name) {
        return path.resolve(name);
    }

    Path file(final LocalDate date, final String name) {
        return path.resolve(date.toString()).resolve(name);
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

    static void write(final Path file, final String text) throws IOException {
        DurableFiles.createDirectories(file.getParent());
        DurableFiles.write(file, text);
    }

    /** Newest book date whose open items an operator has accepted. */
    LocalDate accepted() {
        return decisions.stream().filter(line -> line.startsWith(ACCEPTED)).map(line -> NightPlan.date(line.substring(ACCEPTED.length())))
            .max(LocalDate::compareTo).orElse(LocalDate.EPOCH);
    }

    void accept(final LocalDate date) throws IOException {
        decisions.add(ACCEPTED + date);
        writeDecisions();
    }

    /** The decision has the amount, so that it does not hide what another bill makes of the item. */
    boolean isCleared(final OpenItem item) {
        return has(Breaks.Choice.US, item.id(), item.owed());
    }

    boolean isWaiting(final OpenItem item) {
        return has(Breaks.Choice.WAIT, item.id(), item.owed());
    }

    boolean has(final Breaks.Choice choice, final UUID id, final long owed) {
        return has(choice, Id128.of(id), owed);
    }

    /** Returns true if an operator has made a choice for an id, with any amount. */
    boolean has(final Breaks.Choice choice, final String id) {
        return decisions.stream().anyMatch(line -> line.startsWith(word(choice) + id + ' '));
    }

    /** Records a choice for some ids, each with its amount. */
    void decide(final Breaks.Choice choice, final Map<UUID, Long> amounts) throws IOException {
        amounts.forEach((id, owed) -> decisions.add(word(choice) + Id128.of(id) + ' ' + owed));
        writeDecisions();
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }

    private boolean has(final Breaks.Choice choice, final Id128 id, final long owed) {
        return !decisions.isEmpty() && decisions.contains(word(choice) + id + ' ' + owed);
    }

    private static String word(final Breaks.Choice choice) {
        return switch (choice) {
            case MERCHANT -> CHARGED;
            case US -> CLEARED;
            case WAIT -> WAITING;
        };
    }

    private boolean takeLock() throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (final OverlappingFileLockException e) {
            return false;
        }
    }

    private void readDecisions() throws IOException {
        final Path file = file(DECISIONS);
        if (!FileLookup.exists(file)) {
            return;
        }
        try (InputFile text = InputFile.open(file)) {
            long number = 1;
            for (String line = text.reader().readLine(); line != null; line = text.reader().readLine(), number++) {
                final String decision = line.strip();
                if (decision.matches("(" + CLEARED + "|" + WAITING + "|" + CHARGED + ")[0-9a-f-]+ -?[0-9]+")
                    || (decision.startsWith(ACCEPTED) && NightPlan.date(decision.substring(ACCEPTED.length())) != null)) {
                    decisions.add(decision);
                } else if (!decision.isEmpty()) {
                    throw new BadInputException(file.toString(), number,
                        "must be 'accepted DATE' or 'cleared ID AMOUNT', or the same with 'waiting' or 'charged'; fix or delete the line");
                }
            }
        }
    }

    private void writeDecisions() throws IOException {
        write(file(DECISIONS), String.join("\n", decisions) + '\n');
    }
}

package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.file.OwnerOnly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Output directory of a plan. A process writes its files into a hidden directory, and puts that directory's number into the mark that ends
 * the run. Only files with this number are ever moved to their names, and a file can be moved only once. So a bank file appears once,
 * however often runs are killed, repeated or started together, and also if somebody takes it away. Another mark then keeps it from
 * appearing again out of a copy of the hidden directory. Main thread.
 */
public record Outbox(SettlementPlan plan) {
    public static final String PAYOUTS = "payouts-";
    public static final String STATEMENTS = "statements-";
    public static final String PROBLEMS = "problems-";
    static final String RETURNED = "returned-";
    /** Hidden file with the ledger's identity and the newest date. It stays if somebody moves all other files away. */
    private static final String NEWEST = ".newest";

    private static final Pattern DATED = Pattern.compile("(?:payouts|statements)-([0-9]{4}-[0-9]{2}-[0-9]{2})(?:\\..*)?");
    private static final Pattern HIDDEN = Pattern.compile("\\.([0-9]{4}-[0-9]{2}-[0-9]{2})\\.(-?[0-9]+)");

    /** Returns true if a file is a bank file, or a part of one. */
    public static boolean isBankFile(final Path file) {
        return file.getFileName().toString().startsWith(PAYOUTS);
    }

    /** Newest book date that has a file here, as text; empty = there is none. */
    public String newestDate(final String identity) throws IOException {
        final Path note = plan.output().resolve(NEWEST);
        final Stream<String> noted = FileLookup.exists(note) ? Stream.of(Files.readString(note, StandardCharsets.ISO_8859_1).strip())
            : Stream.empty();
        return Stream.concat(noted.filter(text -> text.startsWith(identity + ' ')).map(text -> text.substring(identity.length() + 1)),
            list(plan.output()).stream().map(file -> DATED.matcher(file.getFileName().toString())).filter(java.util.regex.Matcher::matches)
                .map(name -> name.group(1)))
            .max(Comparator.naturalOrder()).orElse("");
    }

    /** Forgets the newest date, because an operator has said which files the bank has. */
    public void forgetNewest() throws IOException {
        DurableFiles.delete(plan.output().resolve(NEWEST));
    }

    /** Notes which bank files were taken away, and renames those that have come back. Returns their new names. */
    public List<Path> setAsideReturned(final Runs runs) throws IOException {
        final String newest = newestDate(runs.identity());
        final List<Path> files = list(plan.output()).stream().filter(Outbox::isBankFile).toList();
        final List<Run> taken = new ArrayList<>();
        final List<Path> returned = new ArrayList<>();
        for (final Run run : runs.all()) {
            final List<Path> own = bankFiles(files, run);
            if (runs.attribute(run, RunAttribute.TAKEN) > 0) {
                for (final Path file : own) {
                    returned.add(file.resolveSibling(RETURNED + file.getFileName() + ".do-not-send"));
                    DurableFiles.rename(file, returned.get(returned.size() - 1));
                }
            } else if (own.isEmpty() && run.payouts() > 0 && runs.isDelivered(run) && newest.compareTo(run.bookDate().toString()) >= 0) {
                taken.add(run); // a directory that has never had this date proves nothing
            }
        }
        runs.markTaken(plan, taken, true);
        return returned;
    }

    /** Bank file of a run that is still here; null = there is none. */
    Path bankFile(final Run run) throws IOException {
        return bankFiles(list(plan.output()), run).stream().findFirst().orElse(null);
    }

    private static List<Path> bankFiles(final List<Path> files, final Run run) {
        return files.stream()
            .filter(file -> file.getFileName().toString().matches(PAYOUTS + run.bookDate() + "\\.(csv|xml|xlsx|txt)")).toList();
    }

    /** Bank files that have come back, and that nobody has deleted. */
    public List<Path> returned() throws IOException {
        return list(plan.output()).stream().filter(file -> file.getFileName().toString().startsWith(RETURNED + PAYOUTS)).toList();
    }

    /** Creates the hidden directory of a process. */
    public Path stage(final LocalDate date, final int nonce) throws IOException {
        return OwnerOnly.createDirectory(DurableFiles.createDirectories(plan.output()).resolve("." + date + "." + nonce));
    }

    /** Makes a hidden directory and its files durable, before a mark refers to them. */
    public void force(final Path stage) throws IOException {
        DurableFiles.fsyncTree(stage);
        DurableFiles.fsync(plan.output());
    }

    /** Gives the files of settled runs their names, and deletes those of other processes. Returns the files that it has moved. */
    public List<Path> publish(final Runs runs) throws IOException {
        final List<Path> moved = new ArrayList<>();
        for (final Path stage : list(plan.output())) {
            final java.util.regex.Matcher name = HIDDEN.matcher(stage.getFileName().toString());
            final Run run = name.matches() ? runs.all().stream().filter(each -> each.bookDate().toString().equals(name.group(1))).findAny()
                .orElse(null) : null;
            if (run != null && run.state() != Run.State.BEGUN) {
                if (name.group(2).equals(Integer.toString(run.nonce()))) {
                    if (newestDate(runs.identity()).compareTo(name.group(1)) < 0) {
                        note(runs.identity() + ' ' + name.group(1));
                    }
                    final List<Path> files = move(stage, !runs.isDelivered(run));
                    if (files.stream().anyMatch(Outbox::isBankFile)) {
                        runs.markDelivered(plan, run);
                    }
                    moved.addAll(files);
                } else {
                    discard(stage);
                }
            }
        }
        return moved;
    }

    /** Gives the files of a hidden directory their names. They replace files with the same names. */
    public List<Path> move(final Path stage, final boolean withBankFile) throws IOException {
        final List<Path> moved = new ArrayList<>();
        for (final Path file : list(stage)) {
            if ((isBankFile(file) && !withBankFile) || file.toString().endsWith(".part")) { // a copy can have been made in mid-run
                continue;
            }
            final Path target = plan.output().resolve(file.getFileName());
            try {
                if (FileLookup.isDirectory(file) && FileLookup.exists(target)) {
                    for (final Path each : list(file)) {
                        Files.move(each, target.resolve(each.getFileName()), StandardCopyOption.ATOMIC_MOVE);
                    }
                    DurableFiles.fsync(target);
                } else {
                    Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
                }
                moved.add(target);
            } catch (final NoSuchFileException e) {
                // another process has moved it
            }
        }
        DurableFiles.fsync(plan.output());
        discard(stage);
        return moved;
    }

    /** Two processes can do this at once, so each has a file of its own. */
    private void note(final String newest) throws IOException {
        DurableFiles.publish(Files.writeString(plan.output().resolve(NEWEST + '.' + UUID.randomUUID()), newest + '\n'),
            plan.output().resolve(NEWEST));
    }

    /** Deletes a hidden directory. Returns false if its process still writes there, and then deletes it itself. */
    public boolean discard(final Path stage) {
        try {
            FileTree.delete(stage);
            return true;
        } catch (final IOException | UncheckedIOException e) {
            return false;
        }
    }

    private static List<Path> list(final Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (final NoSuchFileException e) {
            return List.of();
        }
    }
}

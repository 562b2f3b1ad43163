package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.reconcile.WorkDirectory;
import io.suanpan.backoffice.settle.Reconciler;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Withholding;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.OwnerOnly;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Channel reconciliation for a {@code suanpan settle} outside the end-of-day run. It runs the same code on a temporary copy of that run's
 * results, and books nothing. It skips a missing bill, so that what the other bills deny is withheld. It finds the plan of the end-of-day
 * run by a file in the settlement's output directory.
 */
public final class DraftReconciliation implements Reconciler {
    private static final String NOTE = ".nights";

    private final Books books;
    private final Plan plan;
    private final DayPostings days;
    private final ReconcileProgress progress;

    /** Creates the reconciler of a plan. The client stays open. */
    public DraftReconciliation(final SuanpanClient client, final Plan plan, final DayPostings days, final ReconcileProgress progress) {
        this.books = new Books(client);
        this.plan = plan;
        this.days = days;
        this.progress = progress;
    }

    /** Notes whether the plan of an end-of-day run has channels for a settlement plan. */
    static void note(final Plan of, final Path night, final boolean hasChannels) throws IOException {
        if (!hasChannels && !FileLookup.exists(of.output().resolve(NOTE))) {
            return;
        }
        final Path output = DurableFiles.createDirectories(of.output()).toRealPath();
        final Path own = night.toAbsolutePath().getParent().toRealPath().resolve(night.getFileName());
        final Set<Path> before = new LinkedHashSet<>(Objects.requireNonNullElse(noted(of), List.of()));
        final Set<Path> after = before.stream().filter(path -> !path.equals(own) && isPlan(path))
            .collect(Collectors.toCollection(LinkedHashSet::new));
        if (hasChannels) {
            after.add(own);
        }
        if (!after.equals(before)) {
            DurableFiles.write(output.resolve(NOTE),
                after.stream().map(path -> output.relativize(path) + "\n").collect(Collectors.joining()));
        }
    }

    @Override
    public Result reconcile(final Withholding known, final LocalDate date, final boolean isAsOfThen, final boolean publishes)
        throws IOException {
        final List<Path> reconciliation = noted(plan);
        if (reconciliation == null) {
            return NONE.reconcile(known, date, isAsOfThen, publishes);
        }
        LocalDate last = date;
        while (!isAsOfThen && books.isClosed(plan.controlAccount(), last.plusDays(1))) {
            last = last.plusDays(1);
        }
        Result result = new Result(known, true, Set.of(), Set.of(), null);
        for (int i = 0; i < reconciliation.size() && result.obstacle() == null; i++) {
            try {
                result = draft(NightPlan.read(reconciliation.get(i)), result, date, last, publishes);
            } catch (final IOException | BadInputException e) {
                result = new Result(result.withholding(), false, Set.of(), Set.of(), "its bills cannot be compared: " + e.getMessage());
            }
        }
        return result;
    }

    private Result draft(final NightPlan night, final Result before, final LocalDate date, final LocalDate last, final boolean publishes)
        throws IOException {
        final List<Channel> counted = night.channels().stream().filter(channel -> night.counts(plan, channel)).toList();
        if (night.plans().stream().noneMatch(each -> each.controlAccount() == plan.controlAccount()) || counted.stream()
            .map(channel -> before.withholding().of(channel.account()))
            .allMatch(part -> part != null && part.next().equals(LocalDate.MAX))) {
            return before; // the end-of-day run has given up the plan, or an operator has ended its channels
        }
        final NightReport report = new NightReport(night.firstDate(), last.plusDays(1));
        try (WorkDirectory work = work();
            NightDirectory directory = NightDirectory.draft(night, work.path(), last)) {
            final Channels channels = new Channels(books, night.only(counted), directory, report, Channels.settled(books, plan));
            channels.reconcile(last, days, progress);
            channels.review();
            if (!channels.isChecked() || !channels.all.stream().allMatch(reconciliation -> channels.hasTried(reconciliation, date))) {
                return new Result(before.withholding(), false, Set.of(), Set.of(), "its bills cannot be compared: " + report.worst());
            }
            final Withholding next = publishes ? channels.publish(plan) : channels.withholding(plan, before.withholding());
            final Set<Long> lacking = new HashSet<>(before.lacking());
            channels.all.stream().filter(reconciliation -> !reconciliation.firstLacking().isAfter(date)
                && reconciliation.firstLacking().equals(next.of(reconciliation.channel().account()).next()))
                .forEach(reconciliation -> lacking.add(reconciliation.channel().account()));
            final Set<Long> unexplained = new HashSet<>(before.unexplained());
            unexplained.addAll(channels.unexplained(date));
            return new Result(next, true, lacking, unexplained, null);
        }
    }

    /** A settlement needs no right to write beside its plan. */
    private WorkDirectory work() throws IOException {
        try {
            return new WorkDirectory(OwnerOnly.createDirectories(days.directory()));
        } catch (final IOException e) {
            return new WorkDirectory(null);
        }
    }

    private static boolean isPlan(final Path file) {
        try {
            return NightPlan.read(file) != null;
        } catch (final BadInputException e) {
            return false;
        }
    }

    /** Plans of the end-of-day runs that have channels for a settlement plan; null = no end-of-day run has left a note. */
    private static List<Path> noted(final Plan of) throws IOException {
        if (!FileLookup.exists(of.output().resolve(NOTE))) {
            return null;
        }
        final Path output = of.output().toRealPath();
        return new String(Files.readAllBytes(output.resolve(NOTE)), StandardCharsets.UTF_8).lines()
            .map(line -> named(output, line)).toList();
    }

    /** A name that this system cannot have counts as a plan that is missing, so the settlement waits. */
    private static Path named(final Path output, final String name) {
        try {
            return output.resolve(name).normalize();
        } catch (final InvalidPathException e) {
            return output.resolve("?");
        }
    }
}

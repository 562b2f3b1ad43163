package io.suanpan.standalone.watch;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.host.OwnCommand;
import io.suanpan.standalone.config.DayCutSchedule;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Cuts the day by a schedule. It remembers no cut: it compares the ledger's book date with the one that is due by the clocks. The
 * ledger declines a date that it already has, so restarts, retries and a second leader cannot cut twice. Single thread, except
 * {@link #lateS}.
 */
final class DayCutWatch {
    /** Most dates that are cut at once. A larger gap is more likely a wrong clock, and no cut can be taken back. */
    static final int MOST_MISSED = 31;

    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration RETRY_DECLINED = Duration.ofMinutes(1);
    /** Differences between the clocks that are closer than this count as the same. */
    private static final Duration ALIKE = Duration.ofMinutes(1);

    private final Node node;
    private final InstantSource machine;
    private final DayCutSchedule schedule;
    private final BooleanSupplier mayCut;
    private final Consumer<String> warnings;
    /** Answer to the last cuts; null = none is awaited. */
    private CompletableFuture<List<Result>> answer;
    private Instant notBefore = Instant.EPOCH;
    private LocalDate warnedOf;
    /** Time by which the node is ahead of the calendar. After one start with a clock that was ahead, it stays so for years. */
    private Duration lead = Duration.ZERO;
    /** The same before the machine's clock has last jumped back. */
    private Duration formerLead = Duration.ZERO;
    /** The node's time at the last look. */
    private Instant looked = Instant.EPOCH;

    /**
     * Creates a watch.
     *
     * @param machine the machine's clock
     * @param mayCut  whether this node is the one that cuts now
     */
    DayCutWatch(final Node node, final InstantSource machine, final DayCutSchedule schedule, final BooleanSupplier mayCut,
        final Consumer<String> warnings) {
        this.node = node;
        this.machine = machine;
        this.schedule = schedule;
        this.mayCut = mayCut;
        this.warnings = warnings;
    }

    /** Sends the cuts that are due. Missed dates get one each, in one batch, so that no payment comes between them. */
    void look() {
        final Instant now = calendar();
        if (answer != null && answer.isDone()) {
            onAnswer(now);
        }
        final LocalDate due = schedule.dateAt(now);
        final long last = due.toEpochDay();
        final int current = node.status().ledger().bookDate();
        if (answer != null || current >= last || now.isBefore(notBefore) || !mayCut.getAsBoolean()) {
            return;
        }
        if (current != 0 && last - current > MOST_MISSED) {
            warn(due, "the book date " + LocalDate.ofEpochDay(current) + " is more than " + MOST_MISSED
                + " days before it. Check the machine's clock; if it is right, send the day_cut yourself");
            return;
        }
        notBefore = now.plus(RETRY);
        answer = OwnCommand.send(node, LongStream.rangeClosed(current == 0 ? last : current + 1, last)
            .mapToObj(date -> Command.of(Operation.DAY_CUT).bookDate((int) date).build()).toList());
    }

    /** As {@link #look}, and waits for the answer. */
    void lookAndWait() {
        look();
        if (answer != null) {
            answer.exceptionally(unknown -> null).join();
        }
    }

    /** Seconds since the oldest cut that is due and not made; 0 = there is none. Any thread. */
    double lateS() {
        final Instant now = now();
        final int current = node.status().ledger().bookDate();
        final LocalDate next = current == 0 ? schedule.dateAt(now) : LocalDate.ofEpochDay(current + 1L);
        return (double) Math.max(0, Duration.between(schedule.begin(next), now).toSeconds());
    }

    /** After an unknown outcome, the next look finds out from the book date. */
    private void onAnswer(final Instant now) {
        final List<Result> results = answer.exceptionally(unknown -> List.of()).join();
        answer = null;
        if (results.stream().anyMatch(result -> result.code() == ResultCode.BOOK_DATE_TOO_FAR)) {
            notBefore = now.plus(RETRY_DECLINED);
            warn(schedule.dateAt(now), "it is too far ahead of the date in UTC. Increase node.max-days-ahead");
        }
    }

    private void warn(final LocalDate due, final String reason) {
        if (!due.equals(warnedOf)) {
            warnedOf = due;
            warnings.accept("The node does not cut the day to " + due + ": " + reason);
        }
    }

    /**
     * Time by which cuts are due. No cut can be taken back, so it follows the machine's clock back at once, but forward at most at double
     * speed. Only a clock that returns to the node's time, or undoes its last jump back, is believed at once.
     */
    private Instant calendar() {
        final Instant ofNode = Instant.EPOCH.plusNanos(node.status().timeNs());
        final Duration seen = Duration.between(machine.instant(), ofNode);
        if (seen.compareTo(lead.plus(ALIKE)) > 0) {
            formerLead = lead;
        }
        final boolean isBelieved = seen.abs().compareTo(ALIKE) < 0 || seen.minus(formerLead).abs().compareTo(ALIKE) < 0;
        lead = Collections.max(List.of(Duration.ZERO, seen, isBelieved ? seen : lead.minus(Duration.between(looked, ofNode))));
        looked = ofNode;
        return ofNode.minus(lead);
    }

    /** The earlier of the two clocks. */
    private Instant now() {
        final Instant ofNode = Instant.EPOCH.plusNanos(node.status().timeNs());
        final Instant ofMachine = machine.instant();
        return ofMachine.isBefore(ofNode) ? ofMachine : ofNode;
    }
}

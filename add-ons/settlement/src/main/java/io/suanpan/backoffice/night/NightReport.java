package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.engine.acts.NightNote;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.input.bill.Worded;
import io.suanpan.input.file.BadInputException;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Result of an end-of-day run: what it did and found, and the state of each closed book date. */
public final class NightReport {
    /** Older dates are printed only while something is open. */
    private static final int RECENT_DAYS = 7;
    /** Of several channels, plans or banks, the first of these states counts. */
    private static final List<State> PRECEDENCE = List.of(State.STOPPED, State.WAITING, State.DONE, State.COVERED, State.OFF);
    private static final String COLUMNS = "%-10s  %-10s  %-8s  %8s  %-8s  %-8s  %11s  %8s%n";

    private final LocalDate today;
    private final List<LocalDate> dates;
    private final NavigableMap<LocalDate, Map<NightStep, NightNote>> notes = new TreeMap<>();
    private final Set<NightStep> unknown = EnumSet.noneOf(NightStep.class);
    private final List<Message> messages = new ArrayList<>();
    private final List<Task> tasks = new ArrayList<>();
    /** Plan and options by which the commands of the tasks reach the node. */
    private final Path plan;
    private String nodeOptions = "";

    /** Outcome of the run. The last one that applies counts. */
    public enum Outcome implements Worded {
        /** Each closed date is reconciled and settled. */
        DONE,
        /** A bill has not come. */
        WAITING,
        /** An operator has a task. */
        STOPPED,
        /** A file is not valid. */
        BAD_INPUT,
        /** The node or the disk has failed. */
        FAILED;

        /** Outcome of a step that has thrown an exception. Throws those again that are defects. */
        static Outcome of(final Exception fault) {
            if (fault instanceof BadInputException) {
                return BAD_INPUT;
            }
            if (fault instanceof ChannelTotal.Unexplained) {
                return STOPPED;
            }
            if (fault instanceof RuntimeException defect && !(fault instanceof SettleException || fault instanceof UncheckedIOException)) {
                throw defect;
            }
            return FAILED;
        }
    }

    NightReport(final NightPlan plan, final LocalDate today) {
        this.today = today;
        this.plan = plan.file();
        dates = plan.firstDate().isBefore(today) ? plan.firstDate().datesUntil(today).toList() : List.of();
        dates.forEach(date -> notes.put(date, new EnumMap<>(NightStep.class)));
    }

    /** The worst that has happened. */
    public Outcome outcome() {
        return Stream.concat(messages.stream().map(Message::outcome), Stream.of(tasks.isEmpty() ? Outcome.DONE : Outcome.STOPPED))
            .max(Outcome::compareTo).orElseThrow();
    }

    /** State of a step; {@code NONE} = this run could not find out. Dates outside the plan are {@code OFF}. */
    public NightNote note(final LocalDate date, final NightStep step) {
        final NightNote note = notes.getOrDefault(date, Map.of()).get(step);
        if (unknown.contains(step) && (note == null || note.state() != State.STOPPED)) {
            return new NightNote((int) date.toEpochDay(), step, State.NONE, 0);
        }
        return note != null ? note : new NightNote((int) date.toEpochDay(), step, State.OFF, 0);
    }

    /** Closed book dates of the plan, oldest first. */
    public List<LocalDate> dates() {
        return dates;
    }

    /** Prints the report for people. What needs attention comes last. */
    public void print(final PrintWriter out) {
        messages.stream().filter(message -> message.outcome() == Outcome.DONE)
            .forEach(message -> out.println(message.text()));
        out.printf(Locale.ROOT, "%n" + COLUMNS, "book date", "reconciled", "settled", "payouts", "paid out", "bank", "breaks",
            "carried");
        for (final LocalDate date : shown()) {
            out.printf(Locale.ROOT, COLUMNS, date, state(date, NightStep.RECONCILED), state(date, NightStep.SETTLED),
                note(date, NightStep.SETTLED).count(),
                state(date, NightStep.PAID_OUT), state(date, NightStep.PROVED), note(date, NightStep.DIFFERENCES).count(),
                note(date, NightStep.CARRIED).count());
        }
        messages.stream().filter(message -> message.outcome() != Outcome.DONE)
            .forEach(message -> out.printf(Locale.ROOT, "%n%s: %s%n", message.outcome().name().replace('_', ' '), message.text()));
        if (!tasks.isEmpty()) {
            out.printf(Locale.ROOT, "%nTo do%s:%n",
                tasks.stream().anyMatch(task -> task.command().endsWith("CHOICE")) ? ". For a break, CHOICE is merchant, us or wait" : "");
        }
        tasks.forEach(task -> out.printf(Locale.ROOT, "  %s%n    %s%n", task.text(), task.command()));
        out.flush();
    }

    /** The report as a JSON object without a line break. */
    public String json() {
        final JsonBytes json = new JsonBytes(1_024).startObject().name("outcome").text(outcome().text()).name("messages").startArray();
        messages.forEach(
            message -> json.startObject().name("outcome").text(message.outcome().text()).name("text").escaped(message.text()).endObject());
        json.endArray().name("tasks").startArray();
        tasks.forEach(task -> json.startObject().name("text").escaped(task.text()).name("command").escaped(task.command()).endObject());
        json.endArray().name("nights").startArray();
        for (final LocalDate date : shown()) {
            json.startObject().name("book_date").text(date.toString());
            for (final NightStep step : NightStep.values()) {
                json.name(step.text()).text(state(date, step)).name(step.text() + "_count").plain(note(date, step).count());
            }
            json.endObject();
        }
        return json.endArray().endObject().toString();
    }

    /** Current book date. */
    LocalDate today() {
        return today;
    }

    /** Newest closed book date. */
    LocalDate newest() {
        return today.minusDays(1);
    }

    void add(final Outcome outcome, final String text) {
        messages.add(new Message(outcome, text));
    }

    void add(final Outcome outcome, final Consumer<PrintWriter> printer) {
        final StringWriter text = new StringWriter();
        printer.accept(new PrintWriter(text));
        add(outcome, text.toString().stripTrailing());
    }

    void nameNode(final String options) {
        nodeOptions = options;
    }

    /** Beginning of a command that takes the end-of-day plan. */
    String command(final String verb) {
        return "suanpan " + verb + " --plan " + plan + nodeOptions;
    }

    /** The same for a settlement plan, which can be null. That command takes a TCP port as its node. */
    String settleCommand(final Path settlement) {
        return "suanpan settle" + (settlement == null ? "" : " --plan " + settlement) + nodeOptions.replaceFirst(".*--tcp", " --node");
    }

    /** Adds the task that follows a failed control total. */
    void audit(final String text) {
        task(text + ". Check the node's data directory", "suanpan audit --data DIRECTORY");
    }

    /** Adds something that an operator must do, with the command for it. */
    void task(final String text, final String command) {
        tasks.add(new Task(text, command));
    }

    /** Text of the worst message; null = nothing is wrong. */
    String worst() {
        return messages.stream().filter(message -> message.outcome() != Outcome.DONE).max(Comparator.comparing(Message::outcome))
            .map(Message::text).orElse(null);
    }

    /** Returns whether some work has succeeded. Otherwise its step has stopped at a date. */
    boolean attempt(final String subject, final NightStep step, final Supplier<LocalDate> date, final Work work) {
        try {
            work.run();
            return true;
        } catch (final IOException | RuntimeException e) {
            add(Outcome.of(e), subject + ": " + (e instanceof FileSystemException ? e : e.getMessage()));
            stop(step, date.get());
            if (e instanceof ChannelTotal.Unexplained) {
                audit(date.get() + " " + subject + ": its control total has failed");
            }
            return false;
        }
    }

    /** Adds the state of one channel, plan or bank. */
    void note(final LocalDate date, final NightStep step, final State state, final long count) {
        final Map<NightStep, NightNote> steps = notes.get(date);
        if (steps != null) {
            steps.merge(step, new NightNote((int) date.toEpochDay(), step, state, count),
                (one, other) -> new NightNote(one.bookDate(), step,
                    PRECEDENCE.get(Math.min(PRECEDENCE.indexOf(one.state()), PRECEDENCE.indexOf(other.state()))),
                    one.count() + other.count()));
        }
    }

    void stop(final NightStep step, final LocalDate date) {
        note(date, step, State.STOPPED, 0);
    }

    /** Says that the state of steps could not be read, so that the node keeps their last notes. */
    void unknown(final NightStep... steps) {
        unknown.addAll(List.of(steps));
    }

    private List<LocalDate> shown() {
        return dates.stream().filter(date -> !date.isBefore(today.minusDays(RECENT_DAYS))
            || EnumSet.allOf(NightStep.class).stream().anyMatch(step -> !unknown.contains(step) && note(date, step).state().isOpen()))
            .toList();
    }

    private String state(final LocalDate date, final NightStep step) {
        return note(date, step).state().text();
    }

    private record Message(Outcome outcome, String text) {}

    private record Task(String text, String command) {}

    /** Step that can fail. */
    @FunctionalInterface
    interface Work {
        void run() throws IOException;
    }
}

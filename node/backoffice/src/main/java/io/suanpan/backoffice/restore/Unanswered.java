package io.suanpan.backoffice.restore;

import io.suanpan.engine.command.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Calls whose first answers were not saved. One is restored only if later answers prove that it was done:
 *
 * <ul>
 * <li>Its repeat has answered {@code exists}, or another answer shows its order as paid, and no saved answer has done it. It gets its
 * place in the gateway's log, unless a command before that needs it.
 * <li>A later answer has balances, or figures of the same order, that are right only with it, and with no other such call.
 * </ul>
 *
 * <p>Dry runs decide, so a wrong guess changes nothing. For one restore.
 */
final class Unanswered {
    /** A gateway can write a line this long after the node has applied its request. */
    private static final long LONGEST_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);
    /** Commands that were logged so shortly after a call can have come before it. */
    private static final long OVERTAKING_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int MOST_NAMED = 3;
    private static final List<String> ACCOUNTS = List.of("payer", "payee", "debit_account_id", "credit_account_id");

    /** Calls by the orders and accounts that they name. */
    private final Map<String, List<Call>> bySubject = new HashMap<>();
    private final List<Call> calls = new ArrayList<>();
    /** Proved calls that are not applied yet, by their places in the logs. */
    private final List<Call> proved = new ArrayList<>();

    private static final class Call {
        private final Saved saved;
        private final boolean isRepeat;
        /** Time of the first answer that proves it; {@link Long#MAX_VALUE} = none does. */
        private long provedNs = Long.MAX_VALUE;
        /** Whether the books have it, or will get it from another line. */
        private boolean isOver;

        Call(final Saved saved, final boolean isRepeat) {
            this.saved = saved;
            this.isRepeat = isRepeat;
        }

        boolean isProved() {
            return provedNs != Long.MAX_VALUE;
        }

        void prove(final boolean isProof, final Saved by) {
            if (isProof) {
                provedNs = Math.min(provedNs, by.timestamp());
            }
        }

        JsonValue command() {
            return saved.commands().get(0);
        }
    }

    /** Books on which calls are tried. */
    interface Books {
        /** Answers to the last of some calls in one dry run; null = one of the others would not be done. */
        List<JsonValue> dryRun(List<Saved> calls);

        /** Applies a call at a time. */
        void apply(Saved call, long timeNs);
    }

    /** Adds a request without an answer. Its timestamp is that of the answer before it in its file. */
    void add(final Saved request) {
        add(new Call(request, false));
    }

    /** Adds the repeat of a call on an order, whose first answer may be missing. */
    void addRepeat(final Saved repeat) {
        add(new Call(repeat, true));
    }

    private void add(final Call call) {
        calls.add(call);
        subjects(call.saved).forEach(subject -> bySubject.computeIfAbsent(subject, none -> new ArrayList<>()).add(call));
    }

    /** Whether an answer names the order or an account of a call. */
    boolean concerns(final Saved saved) {
        return !about(saved).isEmpty();
    }

    boolean isEmpty() {
        return calls.isEmpty();
    }

    /** Notes what a saved outcome proves. Call it for all of them, in any order, before the replay. */
    void learn(final Saved saved) {
        final JsonValue command = saved.commands().get(0);
        final JsonValue outcome = saved.outcomes().get(0);
        for (final Call call : about(saved)) {
            if (!Saved.isCall(call.command())) { // the repeat of a command with an id has its first time, and takes its place
                call.isOver |= call.saved.commands().equals(saved.commands());
            } else if (!name(call.command()).equals(name(command))) {
                call.prove(order(call.command()).equals(order(command)) && showsPaid(outcome, call.command()), saved);
            } else if (saved.source() == Saved.Source.REPEAT) {
                call.prove(call.command().equals(command), saved);
            } else {
                call.isOver |= !saved.isDeclined() || call.command().equals(command);
            }
        }
    }

    /** Ends the learning. */
    void conclude() {
        calls.stream().filter(call -> call.isProved() && !call.isOver).sorted(Comparator.comparingLong(call -> call.saved.timestamp()))
            .forEach(proved::add);
    }

    /** Applies the calls that a lookup before some time has proved, and that no command has needed. */
    void applyProvedBefore(final long timeNs, final Books books) {
        for (int i = 0; i < proved.size() && proved.get(i).saved.timestamp() < timeNs; i++) {
            final Call call = proved.get(i);
            if (!call.isOver && call.provedNs < timeNs) {
                books.apply(call.saved, call.provedNs);
                about(call.saved).stream().filter(same -> same.command().equals(call.command())).forEach(same -> same.isOver = true);
            }
        }
    }

    /** Applies the calls that came before a saved command, as far as answers prove that. */
    void applyBefore(final Saved next, final Books books) {
        proved.removeIf(call -> call.isOver);
        final List<Call> near = proved.stream()
            .takeWhile(call -> call.saved.timestamp() - LONGEST_TIMEOUT_NS <= next.timestamp()).toList();
        final List<Call> doubtful = about(next).stream().filter(call -> !call.isProved() && canProve(next, call)).toList();
        if (near.isEmpty() && doubtful.isEmpty()) {
            return;
        }
        for (final Call call : near) {
            if (!call.isRepeat && call.saved.timestamp() + OVERTAKING_NS <= next.timestamp() && fits(List.of(call), next, books)) {
                apply(List.of(call), next, books);
            }
        }
        if (!fits(List.of(), next, books)) {
            explain(near.stream().filter(call -> !call.isOver).toList(), doubtful, next, books);
        }
        about(next).stream().filter(call -> name(call.command()).equals(name(next.commands().get(0))) && !next.isDeclined())
            .forEach(call -> call.isOver |= Saved.isCall(call.command()));
    }

    /** Applies the fewest calls with which a command gets its saved answer. */
    private static void explain(final List<Call> sure, final List<Call> doubtful, final Saved next, final Books books) {
        for (final Call call : sure) {
            if (fits(List.of(call), next, books)) {
                apply(List.of(call), next, books);
                return;
            }
        }
        final List<Call> all = new ArrayList<>();
        for (final Call call : sure) {
            if (books.dryRun(saved(with(all, call), next)) != null) {
                all.add(call);
                if (all.size() > 1 && fits(all, next, books)) {
                    apply(all, next, books);
                    return;
                }
            }
        }
        final List<List<Call>> causes = Stream.of(List.<Call>of(), all).distinct()
            .flatMap(before -> doubtful.stream().map(call -> with(before, call))).filter(cause -> fits(cause, next, books)).toList();
        if (causes.stream().map(cause -> cause.get(cause.size() - 1).saved.commands()).distinct().count() == 1) {
            apply(causes.get(0), next, books);
        }
    }

    /** Sentence that names the open requests which can have caused a difference; empty = there are none. */
    String suspects(final Saved differing) {
        final List<Call> related = about(differing).stream().filter(call -> !call.isRepeat).toList();
        final List<String> places = (related.isEmpty() ? open() : related).stream()
            .filter(call -> call.saved.timestamp() - LONGEST_TIMEOUT_NS <= differing.timestamp())
            .sorted(Comparator.comparingLong(call -> Math.abs(call.saved.timestamp() - differing.timestamp()))).limit(MOST_NAMED)
            .map(call -> call.saved.place()).toList();
        return places.isEmpty() ? "" : " No answer proves whether the request in " + String.join(", or in ", places)
            + " was done. If it was, write its result and timestamp into that line.";
    }

    /** Places of the requests that are left out, in the order of the files. */
    List<String> leftOut() {
        return open().stream().map(call -> call.saved.place()).toList();
    }

    private List<Call> open() {
        return calls.stream().filter(call -> !call.isOver && !call.isRepeat).toList();
    }

    private List<Call> about(final Saved saved) {
        return calls.isEmpty() ? List.of()
            : subjects(saved).flatMap(subject -> bySubject.getOrDefault(subject, List.of()).stream()).filter(call -> !call.isOver)
                .distinct()
                .toList();
    }

    private static boolean fits(final List<Call> before, final Saved next, final Books books) {
        final List<JsonValue> answers = books.dryRun(saved(before, next));
        return answers != null && FirstOutcomes.agree(next, answers);
    }

    private static void apply(final List<Call> done, final Saved next, final Books books) {
        for (final Call call : done) {
            books.apply(call.saved, next.commandNs());
            call.isOver = true;
        }
    }

    private static List<Call> with(final List<Call> calls, final Call last) {
        return Stream.concat(calls.stream(), Stream.of(last)).toList();
    }

    private static List<Saved> saved(final List<Call> calls, final Saved last) {
        return Stream.concat(calls.stream().map(call -> call.saved), Stream.of(last)).toList();
    }

    /** A result alone proves nothing: any lost payment could have caused it. */
    private static boolean canProve(final Saved next, final Call call) {
        final JsonValue command = next.commands().get(0);
        return call.saved.timestamp() - LONGEST_TIMEOUT_NS <= next.timestamp() && (next.outcomes().get(0).has("debit_account")
            || (Saved.isCall(command) && Saved.isCall(call.command()) && order(command).equals(order(call.command()))));
    }

    private static boolean showsPaid(final JsonValue order, final JsonValue payment) {
        return payment.is("op", Operation.PAY_ORDER.text())
            && Stream.of("captured", "reserved").anyMatch(figure -> order.has(figure) && !order.is(figure, "0"))
            && order.is("attempt", payment.has("attempt") ? payment.at("attempt").text() : "1")
            && Stream.of("payer", "payee", "amount").filter(payment::has).allMatch(term -> order.is(term, payment.at(term).text()));
    }

    private static Stream<String> subjects(final Saved saved) {
        return Stream.concat(saved.commands().stream(), saved.outcomes().stream()).flatMap(Unanswered::subjects).distinct();
    }

    private static Stream<String> subjects(final JsonValue value) {
        final Stream<String> parts = Stream.of(Saved.LEGS, "payers", "payees").flatMap(list -> value.at(list).items().stream())
            .flatMap(part -> part.has("account") ? Stream.of(part.at("account").text()) : subjects(part));
        final String own = value.has("number") ? order(value) : value.has("id") ? "id " + value.at("id").text()
            : "reference " + value.at("reference").text();
        return Stream.of(parts, ACCOUNTS.stream().filter(value::has).map(side -> value.at(side).text()),
            Stream.of(own).filter(name -> !name.equals("reference null"))).flatMap(Function.identity());
    }

    private static String order(final JsonValue call) {
        return (call.has("scope") ? call.at("scope").text() : "") + '\n'
            + call.at(call.has("order_number") ? "order_number" : "number").text();
    }

    /** Text that all attempts and repeats of a call share. */
    private static String name(final JsonValue call) {
        return call.at("op").text() + '\n' + order(call) + '\n' + call.at("number").text() + '\n'
            + (call.has("round") ? call.at("round").text() : "1");
    }
}

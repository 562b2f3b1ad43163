package io.suanpan.backoffice.restore;

import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.keys.Signatures;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.input.file.BadInputException;
import io.suanpan.journal.JournalProgress;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.ResultFormatter;
import io.suanpan.text.TextLine;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Applies saved commands again, chain by chain, and compares each outcome. They get their first times, so holds expire between the same
 * commands. Within a dense batch they can come microseconds later. For one run.
 */
final class LostReplay implements Unanswered.Books {
    /** The ledger's time never goes back, so one mistyped timestamp would expire every later hold at the wrong moment. */
    private static final long MOST_AHEAD_NS = TimeUnit.HOURS.toNanos(1);

    private final RestoredBooks books;
    private final Ledger ledger;
    private final SavedFiles files;
    private final boolean isIncomplete;
    private final FirstOutcomes outcomes;
    private final ParsedChain parsed = new ParsedChain();
    private final CommandBatch batch = parsed.batch;
    private final PayoutTimes starts = PayoutTimes.load();
    private final JsonBytes json = new JsonBytes(1_024);
    private long proved;
    private final long latestNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + MOST_AHEAD_NS;

    LostReplay(final RestoredBooks books, final SavedFiles files, final boolean isIncomplete) {
        this.books = books;
        this.ledger = books.ledger();
        this.files = files;
        this.isIncomplete = isIncomplete;
        this.outcomes = new FirstOutcomes(ledger, !isIncomplete, files.unanswered);
    }

    /** Returns the number of commands. */
    long run(final JournalProgress progress) throws IOException {
        files.sort();
        long commands = 0;
        for (Saved saved = files.next(); saved != null; saved = files.next()) {
            final List<Saved> chain = chainFrom(saved);
            try {
                files.unanswered.applyProvedBefore(saved.timestamp(), this);
                prepare(saved);
                if (saved.source() != Saved.Source.EVENT && ledger.rules().has(RuleChange.LEGS_AND_FEES)) { // older rules have no dry runs
                    files.unanswered.applyBefore(saved, this);
                }
                replay(chain);
            } catch (final IllegalArgumentException e) {
                throw new BadInputException(saved.place() + ": " + e.getMessage());
            }
            commands += chain.stream().mapToInt(each -> each.commands().size()).sum();
            files.report(progress);
        }
        files.unanswered.applyProvedBefore(Long.MAX_VALUE, this);
        outcomes.requireNoDoubt();
        if (files.lastExpiryNs > ledger.timestamp() && files.lastExpiryNs < latestNs) {
            send(Command.of(Operation.LOOKUP_ACCOUNT).id(1).build(), files.lastExpiryNs);
        }
        return commands + proved;
    }

    @Override
    public List<JsonValue> dryRun(final List<Saved> calls) {
        final Saved last = calls.get(calls.size() - 1);
        final TextLine line;
        try {
            line = parsed.parse(
                calls.stream().flatMap(call -> call.commands().stream()).map(command -> command.with("dry_run", JsonValue.TRUE)).toList());
        } catch (final IllegalArgumentException e) { // a request that the node has refused
            return null;
        }
        final ResultBatch results = books.apply(batch, last.commandNs());
        if (results == null) {
            return null;
        }
        ResultFormatter.write(line, results, json.clear());
        final List<JsonValue> answers = JsonValue.parse(json.toString()).items();
        final int before = calls.stream().mapToInt(call -> call.commands().size()).sum() - last.commands().size();
        return answers.stream().limit(before).allMatch(answer -> answer.is(Saved.RESULT, ResultCode.OK.text()))
            ? answers.subList(before, answers.size()) : null;
    }

    @Override
    public void apply(final Saved call, final long timeNs) {
        final Saved timed = new Saved(call.source(), call.place(), timeNs, 0, call.author(), call.commands(), List.of(JsonValue.NULL));
        prepare(timed);
        final List<JsonValue> answers = apply(parsed.parse(call.commands()), timed);
        if (!answers.stream()
            .allMatch(answer -> answer.is(Saved.RESULT, ResultCode.OK.text()) || answer.is(Saved.RESULT, ResultCode.EXISTS.text()))) {
            throw new DifferenceException(timed, "later answers prove that it was done, but it would be declined");
        }
        proved += has(answers, ResultCode.OK) ? answers.size() : 0;
    }

    /** A feed has an event for each payment of a chain, but the chain must come back whole or not at all. */
    private List<Saved> chainFrom(final Saved first) throws IOException {
        final List<Long> ends = first.chain();
        final List<Saved> chain = new ArrayList<>(List.of(first));
        if (ends.isEmpty() || first.isDeclined()) {
            return chain;
        }
        Saved last = first;
        while (last != null && last.chain().equals(ends) && last.sequence() + last.commands().size() <= ends.get(1)) {
            last = files.next();
            chain.add(last);
        }
        if (first.sequence() != ends.get(0) || last == null || !last.chain().equals(ends)) {
            throw new DifferenceException(first,
                "only a part of the chain from sequence " + ends.get(0) + " to " + ends.get(1) + " is saved");
        }
        return chain;
    }

    /** Does what the node itself had done before a command. */
    private void prepare(final Saved next) {
        final long nowNs = next.commandNs();
        if (nowNs > latestNs) {
            throw new IllegalArgumentException(
                "timestamp: " + Instant.EPOCH.plusNanos(nowNs) + " is in the future. Correct it, or the clock");
        }
        if (ledger.lineage().isClosed()) {
            send(Act.OPENED.command(), 0);
        }
        final boolean isInFeed = next.timestamp() >= files.eventsNs.getMin() && next.timestamp() <= files.eventsNs.getMax();
        final LocalDate due = isInFeed ? null : books.scheduledDate(nowNs);
        while (due != null && ledger.bookDate() < due.toEpochDay()) {
            final boolean isFirst = ledger.bookDate() == 0;
            final LocalDate date = isFirst ? due : LocalDate.ofEpochDay(ledger.bookDate() + 1L);
            if (files.cutDates.contains(date.toString()) || next.timestamp() <= (isFirst ? files.lastUndatedNs
                : files.lastNsOfDate.getOrDefault(date.minusDays(1).toString(), 0L))) {
                return; // the files show that the cut came later
            }
            final ResultCode result = send(Command.of(Operation.DAY_CUT).bookDate((int) date.toEpochDay()).build(),
                books.scheduledCutNs(date));
            if (result != ResultCode.OK) {
                throw new DifferenceException(next, "the scheduled day-cut before it would answer " + result.text());
            }
        }
    }

    private void replay(final List<Saved> chain) {
        final Saved first = chain.get(0);
        if (first.isDeclined() && (isIncomplete || !first.chain().isEmpty() || has(first.outcomes(), ResultCode.ID_ALREADY_FAILED)
            || has(first.outcomes(), ResultCode.LINKED_EVENT_CHAIN_OPEN) || first.outcomes().get(0).is("replayed", "true"))) {
            keepDeclined(first);
            return;
        }
        final List<JsonValue> commands = new ArrayList<>();
        for (final Saved saved : chain) {
            commands.addAll(saved.commands());
            if (saved.outcomes().get(0).is("type", "tombstone")) {
                parsed.parse(saved.commands());
                if (files.earlierAttempts.contains(parsed.id(Field.ORIGINAL_ID))) { // so it was declined before this reversal
                    recordDecline(parsed.id(Field.ORIGINAL_ID), first);
                }
            }
        }
        final TextLine line = parsed.parse(commands);
        parsed.move(starts);
        List<JsonValue> answers = apply(line, first);
        if (has(answers, ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED)) {
            parsed.earlierAttempts().forEach(id -> recordDecline(id, first));
            final Command call = parsed.call();
            if (call != null) {
                declineUpTo(call, call.order().attempt() - 1, first);
            }
            answers = apply(line, first);
        }
        outcomes.require(chain, answers);
    }

    /** Uses up the id of a command whose reason for the decline cannot be reproduced. */
    private void keepDeclined(final Saved saved) {
        for (int i = 0; i < saved.outcomes().size(); i++) {
            if (Saved.usesUpId(saved.outcomes().get(i))) {
                parsed.parse(List.of(saved.commands().get(i)));
                final Command call = parsed.call();
                if (call != null) {
                    final boolean isUndone = (i > 0 || !saved.chain().isEmpty()) && !saved.outcomes().get(i).is("replayed", "true");
                    if (!isUndone) { // the decline of a call that ends a chain leaves no trace
                        declineUpTo(call, Math.max(1, call.order().attempt()), saved);
                    }
                } else if (Operation.namesRecord(CommandFrame.operation(batch.buffer(), 0)) && !isDeclined(saved)) {
                    final Id128 id = parsed.id(Field.ID);
                    recordDecline(id, saved);
                    declineFirstLeg(saved, i, id);
                }
            }
        }
    }

    /** If the declined command at an index is a later leg of a payment, the ledger has also used up the id of the first leg. */
    private void declineFirstLeg(final Saved saved, final int index, final Id128 id) {
        for (int first = Math.max(0, index + 1 - Payment.MAX_LEGS); first < index; first++) {
            parsed.parse(List.of(saved.commands().get(first)));
            if (LegIds.leg(parsed.id(Field.ID), index - first + 1).equals(id)) {
                recordDecline(parsed.id(Field.ID), saved);
            }
        }
    }

    /** Tries the parsed command. If the other form of its number has declined it, using up the id would add a second decline. */
    private boolean isDeclined(final Saved saved) {
        if (!ledger.rules().has(RuleChange.LEGS_AND_FEES) || !has(saved.outcomes(), ResultCode.ID_ALREADY_FAILED)) {
            return false;
        }
        Field.DRY_RUN.put(batch.buffer(), 0, 0, TransferFlags.DRY_RUN);
        return apply(batch, saved).resultCode(0) == ResultCode.ID_ALREADY_FAILED.number();
    }

    private void declineUpTo(final Command call, final int attempt, final Saved saved) {
        if (!new LostDeclines(ledger, command -> apply(encode(command), saved).result(0)).declineUpTo(call, attempt)) {
            throw new DifferenceException(saved, "attempt " + attempt + " was declined, and would not be");
        }
    }

    private List<JsonValue> apply(final TextLine line, final Saved saved) {
        final ResultBatch results = apply(batch, saved);
        for (int i = 0; i < results.count(); i++) {
            final Result result = results.result(i);
            starts.onRestored(result.operation(), result.id(), saved.timestamp() + i, result.timestamp());
        }
        ResultFormatter.write(line, results, json.clear());
        return JsonValue.parse(json.toString()).items();
    }

    /** A command that the rules do not accept proves that they were switched, which no file shows. */
    private ResultBatch apply(final CommandBatch commands, final Saved saved) {
        commands.askedBy(saved.author() & KeyFrames.KEY);
        for (int i = 0; i < commands.count() && ledger.rules().has(RuleChange.KEYS_AND_BOUNDS); i++) {
            Signatures.sign(commands.buffer(), i << CommandFrame.SHIFT, saved.author());
        }
        for (int i = 0; i < commands.count() && saved.source() != Saved.Source.EVENT; i++) { // a person can have written a request
            DayCuts.bound(commands.buffer(), i << CommandFrame.SHIFT, books.maxDaysAhead(), ledger.rules());
        }
        ResultBatch results = books.apply(commands, saved.commandNs());
        for (int rules = ledger.rules().number() + 1; results == null && RulesVersion.isSupported(rules); rules++) {
            send(Command.of(Operation.UPGRADE).id(rules).build(), 0);
            results = books.apply(commands, saved.commandNs());
        }
        if (results == null) {
            throw new IllegalArgumentException("no version of the rules in this build accepts the command");
        }
        return results;
    }

    /** Sends a transfer of 0 from an account that cannot exist. An id that the ledger knows stays as it is. */
    private void recordDecline(final Id128 id, final Saved at) {
        send(Command.of(Operation.TRANSFER).id(id).debitAccountId(Long.MIN_VALUE).creditAccountId(1).amount(0).ledger(1).code(1).build(),
            at.timestamp());
    }

    private ResultCode send(final Command command, final long timeNs) {
        return ResultCode.ofNumber(books.apply(encode(command), timeNs).resultCode(0));
    }

    private static CommandBatch encode(final Command command) {
        final CommandBatch own = CommandBatch.onHeap(command.frames());
        command.encode(own);
        return own.references(List.of(command));
    }

    private static boolean has(final List<JsonValue> answers, final ResultCode code) {
        return answers.stream().anyMatch(answer -> answer.is(Saved.RESULT, code.text()));
    }
}

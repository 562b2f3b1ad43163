package io.suanpan.migration.outcomes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.migration.outcomes.WrongOutcomes.Finding;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.engine.wire.KeptOutcomes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node gives wrong outcomes at random, which no model predicts. The replay finds them by the digests, or says that it cannot. */
class ProvenReplayTest {
    private static final long PENNILESS = 3;

    private final Ledger node = ledger();
    private final MapHistory history = new MapHistory();
    private final WrongOutcomes wrong = new WrongOutcomes(node, history);
    private final List<Journaled> journal = new ArrayList<>();
    private final List<Long> unproven = new ArrayList<>();

    private record Journaled(FrameWindow frames, long digestSequence, long digest) {}

    private static Ledger ledger() {
        final LedgerContext context = new LedgerContext().accounts(10).holds(10);
        MapHistory.configure(context, 100);
        return new Ledger(context);
    }

    private static Command order(final Operation form, final String number, final int attempt, final long payer) {
        final CommandBuilder order = Command.of(form).debitAccountId(payer).creditAccountId(2).amount(50).ledger(156).code(1);
        return (form == Operation.PAY ? order.rule("r") : order).merchantReference(number).attempt(attempt).build();
    }

    @BeforeEach
    void openAccounts() {
        node.history(history);
        send(LongStream.rangeClosed(1, 4).mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1)
            .flags(id == PENNILESS ? AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS : 0).build()).toList(), () -> KeptOutcomes.NONE);
        send(Command.of(Operation.SET_RULE).rule("r").fees(List.of(Fee.to(4, 2).withFixed(1))).build(), KeptOutcomes.NONE);
    }

    private List<Finding> send(final Command command, final int outcome) {
        return send(List.of(command), () -> outcome);
    }

    /** The node claims to have searched its history, and recalls nothing. The journal does not show its outcomes. */
    private List<Finding> send(final List<Command> commands, final IntSupplier outcomes) {
        final CommandBatch own = CommandBatch.onHeap(3 * commands.size());
        commands.forEach(command -> command.encode(own));
        own.references(commands);
        final CommandBatch batch = CommandBatch.recall(own.count(), Long.MAX_VALUE);
        batch.addAll(own.buffer(), 0, own.count());
        final FrameWindow frames = new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), batch.count());
        final FrameWindow results = new FrameWindow(ResultFrame.BYTES).wrap(new UnsafeBuffer(new byte[batch.count() * ResultFrame.BYTES]),
            batch.count());
        Numbering.number(frames, 0, node.sequence(), node.timestamp(), node.rules());
        journal.add(new Journaled(frames, node.sequence(), node.digest()));
        mark(frames, commands.size(), outcomes);
        node.apply(frames, results);
        node.rows().freeAll();
        history.fsync();
        final List<Finding> findings = List.copyOf(wrong.of(frames, results).values());
        mark(frames, commands.size(), () -> KeptOutcomes.NONE);
        return findings;
    }

    private static void mark(final FrameWindow frames, final int commands, final IntSupplier outcomes) {
        for (int i = 1; i <= commands; i++) {
            KeptOutcomes.put(frames.buffer(), frames.offset(i), KeptOutcomes.OUTCOME, outcomes.getAsInt());
        }
    }

    /** Returns the ledger of a plain replay of the marked entries. */
    private Ledger migrate(final RecordHistory evidence) {
        final Ledger reader = ledger();
        final ProvenReplay replay = new ProvenReplay(ledger(), evidence, new LedgerReplay(reader),
            frames -> unproven.add(CommandFrame.sequence(frames.buffer(), 0) - 1));
        journal.forEach(entry -> replay.onEntry(entry.frames, entry.digestSequence, entry.digest, 0));
        replay.finish(evidence != null);
        return reader;
    }

    @Test
    void shouldFindAnyOutcomesOfSmallEntriesByTheirDigests() {
        final Random random = new Random(Seeds.next(ProvenReplayTest.class));
        for (int step = 0; step < 400; step++) {
            final List<Command> commands = new ArrayList<>();
            for (int i = random.nextInt(4); i >= 0; i--) {
                commands.add(order(random.nextBoolean() ? Operation.PAY : Operation.TRANSFER, "N" + (step / 3 - random.nextInt(3)),
                    1 + random.nextInt(2), random.nextBoolean() ? 1 : PENNILESS));
            }
            send(commands, () -> List.of(KeptOutcomes.NONE, KeptOutcomes.REFUSED, KeptOutcomes.ACCEPTED).get(random.nextInt(3)));
        }
        send(Command.of(Operation.LOOKUP_ACCOUNT).id(1).build(), KeptOutcomes.NONE);

        assertEquals(node.digest(), migrate(null).digest());
        assertEquals(List.of(), unproven);
    }

    @Test
    void shouldTakeLargeEntriesAndTheLastOneFromTheHistory() {
        final Random random = new Random(Seeds.next(ProvenReplayTest.class));
        for (final Operation form : List.of(Operation.PAY, Operation.TRANSFER)) {
            send(IntStream.range(0, 200).mapToObj(i -> order(form, "N" + i, 1, 1)).toList(),
                () -> random.nextBoolean() ? KeptOutcomes.REFUSED : KeptOutcomes.ACCEPTED);
        }

        assertEquals(node.digest(), migrate(history).digest());
    }

    @Test
    void shouldLeaveOutEverythingFromADigestThatNoOutcomesGive() {
        final long before = node.sequence();
        send(order(Operation.PAY, "A", 1, 1), KeptOutcomes.NONE);
        send(order(Operation.PAY, "B", 1, 1), KeptOutcomes.NONE);
        final Journaled last = journal.remove(journal.size() - 1);
        journal.add(new Journaled(last.frames, last.digestSequence, last.digest + 1));

        assertEquals(before, migrate(history).sequence());
        assertEquals(List.of(before, last.digestSequence), unproven);
    }

    @Test
    void shouldNameEachKindOfWrongOutcome() {
        assertEquals(List.of(), send(order(Operation.PAY, "A", 1, 1), KeptOutcomes.NONE));
        assertEquals(List.of(), send(order(Operation.TRANSFER, "A", 1, 1), KeptOutcomes.NONE));
        assertEquals(List.of(Finding.PAID_TWICE), send(order(Operation.TRANSFER, "A", 1, 1), KeptOutcomes.ACCEPTED));
        assertEquals(List.of(Finding.WRONGLY_REFUSED), send(order(Operation.PAY, "B", 1, 1), KeptOutcomes.REFUSED));
        assertEquals(List.of(), send(order(Operation.PAY, "B", 1, PENNILESS), KeptOutcomes.NONE));
        assertEquals(List.of(Finding.WRONGLY_ACCEPTED), send(order(Operation.TRANSFER, "B", 1, 1), KeptOutcomes.ACCEPTED));
    }

    @Test
    void shouldNameWhatAMissingRecallHasCaused() {
        send(order(Operation.PAY, "A", 1, 1), KeptOutcomes.NONE);
        send(order(Operation.PAY, "B", 1, PENNILESS), KeptOutcomes.NONE);
        while (node.memoryAfter() < 10) {
            send(LongStream.range(node.sequence(), node.sequence() + 2_000).mapToObj(id -> Command.of(Operation.TRANSFER).id(id)
                .debitAccountId(1).creditAccountId(2).amount(1).ledger(156).code(1).build()).toList(), () -> KeptOutcomes.NONE);
        }

        assertEquals(List.of(Finding.PAID_TWICE), send(order(Operation.TRANSFER, "A", 1, 1), KeptOutcomes.NONE));
        assertEquals(List.of(Finding.WRONGLY_REFUSED), send(order(Operation.TRANSFER, "B", 2, 1), KeptOutcomes.NONE));
    }
}

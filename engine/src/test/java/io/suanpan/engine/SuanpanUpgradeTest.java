package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.command.UnknownRulesException;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.StubLog;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.engine.sbe.LookupCommandEncoder;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.state.StateScalars;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Versions of the rules in an engine: which one it begins with, how it is raised, and what a replay makes of it. */
class SuanpanUpgradeTest {
    private static final int BEYOND = RulesVersion.NEWEST.number() + 1;

    private StubLog log = new StubLog();

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldKeepOldRulesUntilTheUpgradeAndReplayEachCommandByItsOwn(final ThreadingMode mode) {
        beginWithOldRules();
        final long digest;
        try (Suanpan suanpan = reopen(mode)) {
            assertEquals(RulesVersion.V2, suanpan.status().ledger().rules());
            assertEquals(ResultCode.EXISTS, secondUse(suanpan));
            suanpan.upgrade();
            assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_FLAGS, secondUse(suanpan));
            digest = suanpan.status().ledger().digest();
        }
        try (Suanpan suanpan = reopen(mode)) {
            assertEquals(RulesVersion.NEWEST, suanpan.status().ledger().rules());
            suanpan.upgrade();
            assertEquals(digest, suanpan.status().ledger().digest(), "a second upgrade does nothing");
        }
    }

    @Test
    void shouldBeginANewLogWithTheNewestRules() {
        try (Suanpan suanpan = reopen(ThreadingMode.SHARED)) {
            assertEquals(1, suanpan.execute(List.of(SuanpanTest.account(1), SuanpanTest.account(2))).get(0).sequence());
        }
        try (Suanpan suanpan = reopen(ThreadingMode.SHARED)) {
            assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_FLAGS, secondUse(suanpan));
        }
    }

    @Test
    void shouldNotJournalAnUpgradeBeyondThisBuildOrBesideOtherCommands() {
        try (Suanpan suanpan = reopen(ThreadingMode.SHARED)) {
            assertEquals(Submission.MALFORMED, submit(suanpan, upgrade(BEYOND)));
            assertEquals(Submission.MALFORMED, submit(suanpan, upgrade(RulesVersion.NEWEST.number()), upgrade(BEYOND)));
        }
        assertEquals(List.of(), log.entries());
    }

    @Test
    void shouldStopAtAnUpgradeBeyondThisBuild() {
        beginWithOldRules();
        try (Suanpan suanpan = reopen(ThreadingMode.SHARED)) {
            suanpan.upgrade();
        }
        final StubLog.Entry last = log.entries().get(log.entries().size() - 1);
        assertEquals(Operation.UPGRADE.number(), CommandFrame.operation(last.frames(), 0));
        last.frames().putLong(MessageHeaderEncoder.ENCODED_LENGTH + LookupCommandEncoder.idLoEncodingOffset(), BEYOND);
        requireBothNumbers(() -> reopen(ThreadingMode.SHARED));
    }

    @Test
    void shouldRefuseALogThatBeganBeyondThisBuild() {
        beginWithOldRules();
        log.entries().set(0, new StubLog.Entry(log.entries().get(0).frames(), 0, Mixing.mix(BEYOND * Mixing.key(44)), 0));
        requireBothNumbers(() -> reopen(ThreadingMode.SHARED));
    }

    @Test
    void shouldRefuseASnapshotBeyondThisBuild() {
        final StateScalars scalars = new StateScalars();
        scalars.put("rules", BEYOND);
        requireBothNumbers(() -> new Ledger(new LedgerContext().accounts(1).transfers(1).holds(1)).size(scalars));
    }

    @Test
    void shouldGiveEachOperationItsKindWhateverItsNumber() {
        assertEquals(List.of(20, 21, 22, 23, 24, 25, 30, 31, 38, 48),
            Stream.of(Operation.values()).filter(Operation::isRead).map(Operation::number).toList());
        assertEquals(0b1_1111_1110 | 1 << 27 | 1 << 29, Operation.BOOKINGS);
        assertEquals((1 << 26) - 2, RulesVersion.V2.operations(), "the released rules know the operations 1 to 25, and never more");
    }

    private void beginWithOldRules() {
        try (Suanpan suanpan = Suanpan.open(SuanpanTest.context(ThreadingMode.SHARED, log).state(empty -> empty.rules(RulesVersion.V2)))) {
            suanpan.execute(List.of(SuanpanTest.account(1), SuanpanTest.account(2)));
        }
    }

    private Suanpan reopen(final ThreadingMode mode) {
        log = log.reopened();
        return Suanpan.open(SuanpanTest.context(mode, log));
    }

    private static ResultCode secondUse(final Suanpan suanpan) {
        final Command linked = SuanpanTest.transfer(7).toBuilder().flags(TransferFlags.LINKED).build();
        return suanpan.execute(List.of(linked, linked, SuanpanTest.transfer(8))).get(1).code();
    }

    private static Command upgrade(final int number) {
        return Command.of(Operation.UPGRADE).id(number).build();
    }

    private static Submission submit(final Suanpan suanpan, final Command... commands) {
        final CommandBatch batch = new CommandBatch(commands.length);
        Stream.of(commands).forEach(command -> command.encode(batch));
        return suanpan.submit(batch, new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {}

            @Override
            public void onUnknown(final Throwable cause) {}
        });
    }

    private static void requireBothNumbers(final Executable opening) {
        final String message = assertThrows(UnknownRulesException.class, opening).getMessage();
        assertTrue(message.contains("version " + BEYOND) && message.contains(" to " + RulesVersion.NEWEST.number()), message);
    }
}

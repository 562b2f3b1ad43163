package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Page;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.StubLog;
import io.suanpan.engine.ring.ThreadingMode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Engine with little memory and a history: old payments are known, and can be refunded. */
class SuanpanHistoryTest {
    private static final int BATCH = 8_000;
    /** More than the ring of records has rows. */
    private static final int MANY = 72_000;
    private static final int HOLDS = 1 << 17;
    private static final int ORDERS = 100;

    private StubLog log = new StubLog();
    private final MapHistory history = new MapHistory();

    private Suanpan open(final ThreadingMode mode) {
        log = log.reopened();
        final SuanpanContext context = SuanpanTest.context(mode, log).history(history);
        MapHistory.configure(context.ledger(), 100);
        return Suanpan.open(context);
    }

    /** A history with a hole cannot say that an old id is new. The ledger decides with what was found. */
    @ParameterizedTest
    @EnumSource
    void shouldRefuseOnlyWhatMayBeLost(final ThreadingMode mode) {
        try (Suanpan suanpan = open(mode)) {
            suanpan.execute(List.of(SuanpanTest.account(1), SuanpanTest.account(2)));
            suanpan.execute(SuanpanTest.transfer(7));
            payOthers(suanpan, 1_000_000);
            history.lose();
            assertEquals(ResultCode.EXISTS, suanpan.execute(SuanpanTest.transfer(7)).code(), "the history has it");
            assertEquals(ResultCode.OK, suanpan.execute(refund(timed(1), 7, 3)).code());
            assertEquals(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, suanpan.execute(refund(timed(2), 7, 3)).code());
            final long posted = posted(suanpan);
            assertEquals(ResultCode.RECALL_NEEDED, suanpan.execute(SuanpanTest.transfer(8)).code());
            assertEquals(List.of(ResultCode.RECALL_NEEDED, ResultCode.RECALL_NEEDED),
                suanpan.execute(List.of(refund(timed(3), 7, 1), SuanpanTest.transfer(8))).stream().map(Result::code).toList());
            assertEquals(posted, posted(suanpan), "nothing of a refused batch is done");
        }
    }

    @Test
    void shouldBeginAStatementAfterAPostingWhoseStateIsLost() {
        try (Suanpan suanpan = open(ThreadingMode.SHARED)) {
            suanpan.execute(List.of(SuanpanTest.account(1), SuanpanTest.account(2)));
            final List<Result> paid = suanpan.execute(LongStream.rangeClosed(1, 9).mapToObj(SuanpanTest::transfer).toList());
            payOthers(suanpan, 1_000_000);
            history.loseStateOf(paid.get(2).timestamp());
            for (final int order : new int[] {0, PageFlags.REVERSED}) {
                final Page page = suanpan.execute(Command.of(Operation.ACCOUNT_TRANSFERS).id(1).flags(PageFlags.DEBITS | order)
                    .toTimestamp(paid.get(5).timestamp()).rowLimit(4).build()).page();
                assertEquals(paid.get(2).timestamp() + 1, page.truncatedAt());
                assertEquals(order == 0 ? List.of(4L, 5L, 6L) : List.of(6L, 5L, 4L),
                    page.transfers().stream().map(row -> row.id().lo()).toList());
            }
        }
    }

    @Test
    void shouldLetTheHistoryWorkWhileTheLedgerWaits() {
        try (Suanpan suanpan = open(ThreadingMode.SHARED)) {
            log.onCommit(commit -> assertFalse(history.isLedgerBusy(), "the ledger waits for the disk"));
            suanpan.execute(List.of(SuanpanTest.account(1), SuanpanTest.account(2)));
            assertFalse(history.wasLedgerBusy(), "a short entry does not count");
            payOthers(suanpan, 1_000_000);
            assertTrue(history.wasLedgerBusy());
            Await.until("the ledger waits for commands", () -> !history.isLedgerBusy());
        }
    }

    /** A UUIDv7 of now. */
    private static Id128 timed(final int number) {
        return new Id128(System.currentTimeMillis() << 16 | 0x7000, Long.MIN_VALUE | number);
    }

    private static long posted(final Suanpan suanpan) {
        return suanpan.execute(Command.of(Operation.LOOKUP_ACCOUNT).id(1).build()).account().balances().debitsPosted();
    }

    private static Command refund(final Id128 id, final long original, final long amount) {
        return refund(0, original, amount).toBuilder().id(id).build();
    }

    private static Command refund(final long id, final long original, final long amount) {
        return Command.of(Operation.REFUND).id(id).reference(Id128.of(original)).amount(amount).build();
    }

    private static Command after(final long previous, final Id128 id) {
        return SuanpanTest.transfer(0).toBuilder().id(id).reference(Id128.of(previous)).build();
    }

    private static void payOthers(final Suanpan suanpan, final long firstId) {
        for (long id = firstId; id < firstId + MANY; id += BATCH) {
            final List<Result> results = suanpan.execute(LongStream.range(id, id + BATCH).mapToObj(SuanpanTest::transfer).toList());
            results.forEach(result -> assertEquals(ResultCode.OK, result.code()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldKnowAndRefundWhatHasLeftTheMemory(final ThreadingMode mode) {
        final Result paid;
        try (Suanpan suanpan = open(mode)) {
            suanpan.execute(List.of(SuanpanTest.account(1), SuanpanTest.account(2)));
            paid = suanpan.execute(SuanpanTest.transfer(7));
            suanpan.execute(SuanpanTest.transfer(6).toBuilder().debitAccountId(99).build());
            payOthers(suanpan, 1_000_000);
            assertEquals(ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED, suanpan.execute(after(7, timed(1))).code(), "7 was paid");
            assertEquals(ResultCode.OK, suanpan.execute(after(6, timed(2))).code(), "6 was declined");
            final List<Result> again = suanpan.execute(List.of(SuanpanTest.transfer(7), refund(8, 7, 3), refund(9, 7, 3)));
            assertEquals(List.of(ResultCode.EXISTS, ResultCode.OK, ResultCode.EXCEEDS_ORIGINAL_AMOUNT),
                again.stream().map(Result::code).toList());
            assertEquals(paid.sequence(), again.get(0).sequence());
            payOthers(suanpan, 2_000_000);
            assertEquals(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, suanpan.execute(refund(10, 7, 3)).code(), "the first refund counts");
            assertEquals(3, suanpan.execute(Command.of(Operation.LOOKUP_TRANSFER).id(7).build()).transfer().remaining());
        }
        final long digest;
        try (Suanpan suanpan = open(mode)) { // replays everything
            assertEquals(ResultCode.OK, suanpan.execute(refund(11, 7, 2)).code());
            assertEquals(ResultCode.EXISTS, suanpan.execute(refund(8, 7, 3)).code());
            digest = suanpan.status().digest();
        }
        try (Suanpan suanpan = open(mode)) {
            assertEquals(digest, suanpan.status().digest());
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldTakeAnOrderAsAWholeThatHasLeftTheMemory(final ThreadingMode mode) {
        try (Suanpan suanpan = open(mode)) {
            final OldOrders orders = new OldOrders(suanpan::execute);
            orders.pay();
            payOthers(suanpan, 1_000_000);
            orders.giveBack();
            payOthers(suanpan, 2_000_000);
            orders.requireGivenBack();
        }
        try (Suanpan suanpan = open(mode)) { // replays everything
            new OldOrders(suanpan::execute).requireGivenBack();
        }
    }

    /** Their ids are random. The history is asked before the ledger must refuse the batch, so that it is journaled once. */
    @Test
    void shouldJournalPaymentsOfOrdersOnce() {
        try (Suanpan suanpan = open(ThreadingMode.SHARED)) {
            suanpan.execute(List.of(SuanpanTest.account(1), SuanpanTest.account(2)));
            assertEquals(2 * ORDERS, payOrders(suanpan, "EARLY-"), "payments and references");
            payOthers(suanpan, 1_000_000);
            assertEquals(3 * ORDERS, payOrders(suanpan, "LATE-"), "and what the history has found");
        }
    }

    /** The submitting thread hands the ids of the other form to the ledger. Batches of all sizes pass the end of the ring. */
    @ParameterizedTest
    @EnumSource
    void shouldKnowTheOtherFormAtEveryPlaceOfTheRing(final ThreadingMode mode) {
        try (Suanpan suanpan = open(mode)) {
            suanpan.execute(List.of(SuanpanTest.account(1), SuanpanTest.account(2)));
            payOthers(suanpan, 1_000_000);
            for (int first = 0; first < 20_000; first += 999) {
                final List<Command> orders = IntStream.range(first, first + 999).mapToObj(order -> inForm("entry", order)).toList();
                suanpan.execute(orders.subList(0, 500)).forEach(result -> assertEquals(ResultCode.OK, result.code()));
                final List<Result> others = suanpan.execute(IntStream.range(first, first + 999)
                    .mapToObj(order -> inForm("transfer", order)).toList());
                for (int i = 0; i < others.size(); i++) {
                    assertEquals(i < 500 ? ResultCode.EXISTS_WITH_DIFFERENT_FLAGS : ResultCode.OK, others.get(i).code(),
                        "A-" + (first + i));
                }
            }
        }
    }

    private static Command inForm(final String form, final int order) {
        return SuanpanTest.transfer(0).toBuilder().id(ReferenceIds.id(form, "A-" + order, 1)).merchantReference("A-" + order).build();
    }

    /** Returns the number of commands that this took. */
    private static long payOrders(final Suanpan suanpan, final String prefix) {
        final long before = suanpan.status().sequence();
        for (int i = 0; i < ORDERS; i++) {
            final Command order = SuanpanTest.transfer(0).toBuilder().id(Id128.ZERO).merchantReference(prefix + i).build();
            assertEquals(ResultCode.OK, suanpan.execute(order).code());
        }
        return suanpan.status().sequence() - before;
    }

    /** More holds than the ring has rows end at the same time, and all of them must reach the history. */
    @Test
    void shouldKnowAllRecordsAfterManyHoldsHaveExpired() {
        final AtomicLong now = new AtomicLong(1_000_000_000L);
        final SuanpanContext context = SuanpanTest.context(ThreadingMode.SHARED, log).history(history).clock(now::get);
        context.ledger().remembersAll(true).transfers(100).holds(HOLDS);
        try (Suanpan suanpan = Suanpan.open(context)) {
            suanpan.execute(List.of(SuanpanTest.account(1), SuanpanTest.account(2)));
            for (long id = 1_000_000; id < 1_000_000 + HOLDS; id += HOLDS >> 5) {
                final List<Result> held = suanpan
                    .execute(LongStream.range(id, id + (HOLDS >> 5)).mapToObj(SuanpanHistoryTest::hold).toList());
                held.forEach(result -> assertEquals(ResultCode.OK, result.code()));
            }
            suanpan.execute(LongStream.rangeClosed(1, 100).mapToObj(SuanpanTest::transfer).toList());
            now.addAndGet(TimeUnit.MINUTES.toNanos(1));
            final List<Result> results = suanpan
                .execute(List.of(SuanpanTest.transfer(2_000_000), SuanpanTest.transfer(1), capture(2_000_001,
                    1_000_000), capture(2_000_002, 1_000_000 + HOLDS / 2), capture(2_000_003, 1_000_000 + HOLDS - 1)));
            assertEquals(
                List.of(ResultCode.OK, ResultCode.EXISTS, ResultCode.HOLD_EXPIRED, ResultCode.HOLD_EXPIRED, ResultCode.HOLD_EXPIRED),
                results.stream().map(Result::code).toList());
        }
    }

    private static Command hold(final long id) {
        return Command.of(Operation.HOLD).id(id).debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(1).timeoutS(1).build();
    }

    private static Command capture(final long id, final long hold) {
        return Command.of(Operation.CAPTURE).id(id).reference(Id128.of(hold)).amount(5).build();
    }
}

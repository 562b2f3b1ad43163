package io.suanpan.replication.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferRecord;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.ledger.recall.IdSieve;
import io.suanpan.engine.state.StateException;
import io.suanpan.replication.wire.EgressMessage;
import io.suanpan.replication.wire.IngressMessage;
import io.suanpan.replication.wire.MessageRefusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members with a history and little memory: they know old payments, and apply the same as each other. */
class OldRecordsTest {
    /** More than the ring of records has rows. */
    private static final int MANY = 9 * IngressMessage.MAX_COMMANDS;

    /** Each message takes a second. */
    private static final int KEEP_FOR_S = 100;

    private HistoryMember one = new HistoryMember(100, KEEP_FOR_S);
    private HistoryMember other = new HistoryMember(100, KEEP_FOR_S);
    private long messages;
    private boolean packs;
    /** Preparation of the next message from an earlier time; null = there is none. */
    private CommandApplier.Prepared early;

    private static Command open(final long id) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build();
    }

    private static Command transfer(final long id) {
        return Command.of(Operation.TRANSFER).id(id).debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(1).build();
    }

    private static Command refund(final long id, final long original, final long amount) {
        return Command.of(Operation.REFUND).id(id).reference(Id128.of(original)).amount(amount).build();
    }

    /** Sends a message to both members, which give the same answer. Only one of them prepares it on another thread. */
    private List<Result> send(final List<List<Command>> batches) {
        final UnsafeBuffer plain = Messages.of(++messages, batches);
        return send(packs ? Messages.packed(plain) : plain);
    }

    private List<Result> sendReads(final List<List<Command>> batches) {
        return send(Messages.reads(Messages.of(++messages, batches)));
    }

    private List<Result> send(final UnsafeBuffer message) {
        one.history.fsync(); // the other one writes as late as it may
        one.applier.prepared(early == null ? one.prepare(message) : early);
        early = null;
        final List<UnsafeBuffer> answers = new ArrayList<>();
        for (final HistoryMember member : List.of(one, other)) {
            final Hearing hearing = new Hearing(Principal.ANYONE);
            member.applier.onMessage(message, 0, message.capacity(), messages * 1_000_000_000L, messages, hearing);
            answers.addAll(hearing.take());
        }
        assertEquals(answers.get(0), answers.get(1));
        final EgressMessage answer = new EgressMessage().wrap(answers.get(0), 0, answers.get(0).capacity());
        final ResultBatch results = new ResultBatch();
        results.frames().wrap(new UnsafeBuffer(answers.get(0), answer.framesOffset(), answer.count() * ResultFrame.BYTES), answer.count());
        return results.toList();
    }

    private static List<ResultCode> codes(final List<Result> results) {
        return results.stream().map(Result::code).toList();
    }

    private void payOthers(final long firstId) {
        for (long id = firstId; id < firstId + MANY; id += IngressMessage.MAX_COMMANDS) {
            send(List.of(transfers(id, IngressMessage.MAX_COMMANDS))).forEach(result -> assertEquals(ResultCode.OK, result.code()));
        }
    }

    @Test
    void shouldKnowAndRefundOldPayments() {
        send(List.of(List.of(open(1), open(2))));
        final Result paid = send(List.of(List.of(transfer(7)))).get(0);
        payOthers(1_000_000);
        final List<Result> again = send(List.of(List.of(transfer(7)), List.of(refund(8, 7, 3)), List.of(refund(9, 7, 3), transfer(10))));
        assertEquals(List.of(ResultCode.EXISTS, ResultCode.OK, ResultCode.EXCEEDS_ORIGINAL_AMOUNT, ResultCode.OK), codes(again));
        assertEquals(paid.sequence(), again.get(0).sequence());
        payOthers(2_000_000);
        assertEquals(List.of(ResultCode.EXISTS, ResultCode.EXCEEDS_ORIGINAL_AMOUNT, ResultCode.OK, ResultCode.EXISTS),
            codes(send(
                List.of(List.of(refund(8, 7, 3)), List.of(refund(11, 7, 3)), List.of(refund(12, 7, 2)), List.of(transfer(2_000_000))))));
        assertEquals(one.ledger.digest(), other.ledger.digest());
    }

    /** The records of old orders come between the batches of a message, so each batch stands elsewhere than its prepared ids did. */
    @ParameterizedTest
    @CsvSource({"false", "true"})
    void shouldPayEachNumberOnceInEitherFormAmongManyNewOnes(final boolean isPacked) {
        packs = isPacked;
        send(List.of(List.of(open(1), open(2))));
        send(List.of(IntStream.range(0, 1_000).filter(number -> number % 7 == 0).mapToObj(number -> order(number, false)).toList()));
        payOthers(1_000_000);
        final List<List<Command>> batches = new ArrayList<>();
        int first = 0;
        for (final int end : new int[] {1, 300, 303, 1_000}) {
            batches.add(IntStream.range(first, end).mapToObj(number -> order(number, true)).toList());
            first = end;
        }
        batches.add(List.of(order(1_000, true), order(999, false), order(1_000, false)));
        final List<ResultCode> expected = new ArrayList<>();
        int number = 0;
        for (final List<Command> batch : batches) {
            for (final int end = number + batch.size(); number < end; number++) {
                expected.add(number % 7 == 0 || number > 1_000 ? ResultCode.EXISTS_WITH_DIFFERENT_FLAGS : ResultCode.OK);
            }
            expected.addAll(Collections.nCopies(isPacked ? 0 : batch.size(), ResultCode.OK)); // of the references
        }
        assertEquals(expected, codes(send(batches)));
        assertEquals(one.ledger.digest(), other.ledger.digest());
    }

    @Test
    void shouldKeepTheResultsOfTheBatchesBesideManyOrders() {
        packs = true;
        send(List.of(List.of(open(1), open(2), transfer(7))));
        final List<Command> orders = IntStream.range(0, 100).mapToObj(number -> order(number, false)).toList();

        final List<ResultCode> codes = codes(send(List.of(List.of(transfer(7)), orders, List.of(order(99, true)))));

        assertEquals(List.of(ResultCode.EXISTS, ResultCode.OK, ResultCode.EXISTS_WITH_DIFFERENT_FLAGS), codes.stream().distinct().toList());
    }

    /** The old records of the second batch overfill the entry, so the first batch is applied while the second is searched. */
    @Test
    void shouldJournalTheSameWhateverTheFiltersPass() {
        one.history.dropFilter();
        send(List.of(List.of(open(1), open(2))));
        payOthers(1_000_000);
        send(List.of(transfers(1, 3)));
        send(List.of(List.of(transfer(4), transfer(3))));
        final List<Command> repeats = new ArrayList<>(transfers(1_000_000, 15));
        repeats.addAll(transfers(10, 5));
        final int others = IngressMessage.MAX_COMMANDS - repeats.size();
        assertEquals(Collections.nCopies(repeats.size(), ResultCode.EXISTS),
            codes(send(List.of(transfers(10, others), repeats))).subList(others, IngressMessage.MAX_COMMANDS));
        assertArrayEquals(one.journal.toArray(), other.journal.toArray());
    }

    /** The other form is among the newest records, or still in the ring, or only in the history. One member's history is far behind. */
    @ParameterizedTest
    @CsvSource({"100, 0", "80000, 0", "80000, 100"})
    void shouldRecallTheOtherFormAlikeAtEveryAge(final int inMemory, final int keepForS) {
        one = new HistoryMember(inMemory, keepForS);
        other = new HistoryMember(inMemory, keepForS);
        send(List.of(List.of(open(1), open(2))));
        payOthers(1_000_000);
        long nextId = 2_000_000;
        int number = 0;
        for (final int later : new int[] {1, 20, 200, 8_000}) {
            send(List.of(List.of(order(++number, false))));
            send(List.of(transfers(nextId, later)));
            nextId += later;
            assertRefusedAfterNewOrders(number);
        }
        payOthers(3_000_000);
        assertRefusedAfterNewOrders(1);
        assertArrayEquals(one.journal.toArray(), other.journal.toArray());
    }

    /** The filters have said "new" before the first payment was made, and that has left memory since. */
    @Test
    void shouldNotTrustFiltersThatWereAskedTooEarly() {
        one = new HistoryMember(80_000, 0);
        other = new HistoryMember(80_000, 0);
        send(List.of(List.of(open(1), open(2))));
        payOthers(1_000_000);
        payOthers(2_000_000);
        final List<List<Command>> repeat = List.of(transfers(1, 7));
        final CommandApplier.Prepared stale = one.prepare(Messages.of(1_000, repeat));
        send(List.of(List.of(transfer(7))));
        LongStream.of(3_000_000, 4_000_000, 5_000_000).forEach(this::payOthers);

        messages = 999;
        early = stale;
        assertEquals(ResultCode.EXISTS, send(repeat).get(6).code());
        assertArrayEquals(one.journal.toArray(), other.journal.toArray());
    }

    @Test
    void shouldNotSearchAgainWhatAnotherThreadHasFound() {
        final Command refund = OrderCall.refund("N", "R").scope("shop").amount(1).build();
        send(List.of(List.of(open(1), open(2), OrderCall.pay("N", 1, 2, 5).scope("shop").build()), List.of(refund)));
        payOthers(1_000_000);
        payOthers(2_000_000);
        one.history.fsync();
        for (final UnsafeBuffer message : List.of(Messages.reads(Messages.of(++messages, OrderCall.read("N").scope("shop").build())),
            Messages.of(++messages, refund))) {
            one.applier.prepared(one.prepare(message));
            final long searches = one.history.searches();
            final Hearing hearing = new Hearing(Principal.ANYONE);

            one.applier.onMessage(message, 0, message.capacity(), messages * 1_000_000_000L, messages, hearing);

            assertEquals(searches, one.history.searches());
            final UnsafeBuffer answer = hearing.take().getLast();
            assertEquals(
                (new IngressMessage().wrap(message, 0, message.capacity()).hasReads() ? ResultCode.OK : ResultCode.EXISTS).number(),
                ResultFrame.resultCode(answer, EgressMessage.HEADER_BYTES));
        }
    }

    /** The other thread has found the payment without its refund. Both have left memory since. */
    @Test
    void shouldNotTrustRecordsThatWereFoundTooEarly() {
        send(List.of(List.of(open(1), open(2), transfer(7))));
        payOthers(1_000_000);
        one.history.fsync();
        final List<List<Command>> second = List.of(List.of(refund(9, 7, 3)));
        final CommandApplier.Prepared stale = one.prepare(Messages.of(50, second));
        send(List.of(List.of(refund(8, 7, 3))));
        LongStream.of(2_000_000, 3_000_000, 4_000_000).forEach(this::payOthers);
        messages = 49;
        early = stale;

        assertEquals(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, send(second).get(0).code());
        assertArrayEquals(one.journal.toArray(), other.journal.toArray());
    }

    /** A leader can lose its lead, so that the next one puts another message at the same position. */
    @Test
    void shouldNotApplyAPreparedMessageThatTheLogLacks() {
        send(List.of(List.of(open(1), open(2))));
        early = one.prepare(Messages.of(messages + 1, transfer(8)));

        send(List.of(List.of(transfer(7))));

        assertEquals(ResultCode.NOT_FOUND, read(8).code());
    }

    @Test
    void shouldCheckAPreparedMessageAgainAfterTheRulesHaveChanged() {
        packs = true;
        one.ledger.rules(RulesVersion.V2);
        early = one.prepare(Messages.packed(Messages.of(1, open(1))));
        one.ledger.rules(RulesVersion.NEWEST);

        assertEquals(List.of(ResultCode.OK), codes(send(List.of(List.of(open(1))))));
    }

    /** The other form of the number brings back only the first leg. */
    @Test
    void shouldReverseAllLegsOfAnOldPaymentWhoseFirstLegIsInMemoryAgain() {
        one = new HistoryMember(40_000, 0);
        other = new HistoryMember(40_000, 0);
        final Payment payment = Payment.of("N", 1, transfer(0), transfer(0).toBuilder().creditAccountId(3).build());
        send(List.of(List.of(open(1), open(2), open(3)), payment.commands()));
        payOthers(1_000_000);
        payOthers(2_000_000);
        final Command otherForm = transfer(0).toBuilder().merchantReference("N").build();
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_FLAGS, send(List.of(List.of(otherForm))).get(0).code());

        final UnsafeBuffer reverse = Messages.of(++messages, transfer(9),
            Command.of(Operation.REVERSE).id(10).reference(payment.id()).build());
        one.applier.onMessage(reverse, 0, reverse.capacity(), messages * 1_000_000_000L, messages, new Hearing(Principal.ANYONE));

        assertEquals(ResultCode.OK, read(LegIds.leg(Id128.of(10), 2)).code());
    }

    /** No id of the batch needs a recall, but the ledger asks for one because of the number of legs. */
    @Test
    void shouldAnswerABatchThatNamesTooManyYoungLegs() {
        one = new HistoryMember(80_000, 0);
        other = new HistoryMember(80_000, 0);
        send(List.of(List.of(open(1), open(2))));
        payOthers(1_000_000);
        payOthers(2_000_000);
        send(List.of(new Payment(Id128.of(7), Collections.nCopies(Payment.MAX_LEGS, transfer(0))).commands()));
        final List<Command> lookups = Collections.nCopies(100, lookup(7));

        final List<Result> results = assertTimeoutPreemptively(Duration.ofMinutes(1), () -> send(List.of(lookups)));

        assertEquals(Collections.nCopies(100, ResultCode.OK), codes(results));
        assertArrayEquals(one.journal.toArray(), other.journal.toArray());
    }

    /** The schedule of snapshots counts these commands. */
    @Test
    void shouldCountAnOrderWithItsNumberAsOneCommand() {
        send(List.of(List.of(open(1), open(2))));
        final long sequence = one.ledger.sequence();
        final long commands = one.progress.commands();
        send(List.of(List.of(order(1, false), order(2, false), transfer(3))));
        assertEquals(one.ledger.sequence() - sequence - 2, one.progress.commands() - commands);
    }

    /** With so many orders before it, the number is tested among other numbers only. */
    private void assertRefusedAfterNewOrders(final int number) {
        final List<Command> batch = new ArrayList<>();
        IntStream.range(0, IdSieve.GROUP).forEach(i -> batch.add(order(1_000 * (int) messages + i, false)));
        batch.add(order(number, true));
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_FLAGS, send(List.of(batch)).get(IdSieve.GROUP).code());
    }

    private static List<Command> transfers(final long firstId, final int count) {
        return LongStream.range(firstId, firstId + count).mapToObj(OldRecordsTest::transfer).toList();
    }

    private static Command order(final int number, final boolean isOtherForm) {
        return transfer(0).toBuilder().id(ReferenceIds.id((number % 3 == 0) == isOtherForm ? "transfer" : "entry", "N-" + number, 1))
            .merchantReference("N-" + number).build();
    }

    @Test
    void shouldForgetAtTheSameCommandWhetherTheFilesAreDeletedOrNot() {
        send(List.of(List.of(open(1), open(2))));
        send(List.of(List.of(transfer(6))));
        send(List.of(List.of(transfer(7))));
        final long paidS = messages;
        payOthers(1_000_000);
        messages = paidS + KEEP_FOR_S - 1;
        final Id128 uuidV7 = new Id128(1L << 16 | 7 << 12, Long.MIN_VALUE); // needs no recall, which would take a nanosecond
        send(List.of(List.of(transfer(1).toBuilder().id(uuidV7).build())));
        other.history.deleteBefore(other.ledger.historySinceNs());
        assertEquals(ResultCode.NOT_FOUND, read(6).code());
        assertEquals(List.of(ResultCode.EXISTS, ResultCode.ORIGINAL_NOT_FOUND, ResultCode.OK),
            codes(send(List.of(List.of(transfer(7), refund(8, 6, 1), transfer(6))))), "7 is exactly as old as the limit");
        assertEquals(one.ledger.digest(), other.ledger.digest());
    }

    @Test
    void shouldNotStartFromASnapshotThatNeedsDeletedRows() {
        send(List.of(List.of(open(1), open(2), transfer(7))));
        one.history.deleteBefore(one.ledger.historySinceNs() + 1);
        assertThrows(StateException.class, () -> HistoryOpening.open(() -> one.history, one.ledger));
    }

    /** The journal needs no history: an audit or an export reads it alone. */
    @Test
    void shouldJournalTheSameOnAllMembersWithAllOldRecords() {
        send(List.of(List.of(open(1), open(2), transfer(7))));
        payOthers(1_000_000);
        send(List.of(List.of(refund(8, 7, 3)), List.of(transfer(9))));
        assertArrayEquals(one.journal.toArray(), other.journal.toArray());
        final Ledger reader = one.replayed();
        assertTrue(reader.sequence() > MANY);
        assertEquals(one.ledger.sequence(), reader.sequence());
        assertEquals(one.ledger.digest(), reader.digest());
    }

    @Test
    void shouldAnswerAMessageOfReadsWithoutWriting() {
        send(List.of(List.of(open(1), open(2), transfer(7))));
        payOthers(1_000_000);
        final List<Object> before = List.of(one.journal.size(), one.ledger.digest(), one.ledger.transfers());

        final List<Result> results = sendReads(List.of(List.of(OrderCall.read("N").build(), lookup(7)), List.of(lookup(8), lookup(7))));

        assertEquals(List.of(ResultCode.NOT_FOUND, ResultCode.OK, ResultCode.NOT_FOUND, ResultCode.OK), codes(results));
        assertEquals(one.ledger.sequence(), results.get(3).sequence());
        assertEquals(before, List.of(one.journal.size(), one.ledger.digest(), one.ledger.transfers()));
    }

    @Test
    void shouldLetADueHoldExpireBeforeReadsAlsoWhereNobodyAnswersThem() {
        send(List.of(List.of(open(1), open(2),
            Command.of(Operation.HOLD).id(7).debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(1).timeoutS(2).build())));
        assertEquals(HoldStatus.HELD, sendReads(List.of(List.of(lookup(7)))).get(0).transfer().status());
        messages += 2;
        final UnsafeBuffer reads = Messages.reads(Messages.of(messages, lookup(7)));
        final Hearing follower = new Hearing(Principal.ANYONE).deaf();

        one.applier.onMessage(reads, 0, reads.capacity(), messages * 1_000_000_000L, messages, new Hearing(Principal.ANYONE));
        other.applier.onMessage(reads, 0, reads.capacity(), messages * 1_000_000_000L, messages, follower);

        assertEquals(List.of(HoldStatus.EXPIRED, List.of()), List.of(read(7).transfer().status(), follower.take()));
        assertArrayEquals(one.journal.toArray(), other.journal.toArray());
        assertEquals(one.ledger.digest(), one.replayed().digest());
    }

    @ParameterizedTest
    @CsvSource({"V7, LOOKUP_ACCOUNT", "V8, OPEN_ACCOUNT"})
    void shouldRefuseAMessageOfReadsUnderOldRulesOrWithAChange(final RulesVersion rules, final Operation operation) {
        one.ledger.rules(rules);
        final UnsafeBuffer reads = Messages.reads(Messages.of(1, operation.isRead() ? Command.of(operation).id(1).build() : open(1)));
        final Hearing hearing = new Hearing(Principal.ANYONE);

        one.applier.onMessage(reads, 0, reads.capacity(), 1, 1, hearing);

        assertEquals(MessageRefusal.MALFORMED, hearing.takeOne().refusal());
        assertEquals(List.of(), one.journal);
    }

    /** Reads of one member are in no log, so they change nothing in its memory. */
    @Test
    void shouldReadOldPaymentsWithoutTheLog() {
        send(List.of(List.of(open(1), open(2), transfer(7))));
        payOthers(1_000_000);
        final long digest = one.ledger.digest();
        assertEquals(5, read(7).transfer().amount());
        assertEquals(1, read(7).transfer().debitAccountId());
        assertEquals(ResultCode.NOT_FOUND, read(8).code());
        assertEquals(digest, one.ledger.digest());
    }

    @Test
    void shouldReadAllLegsOfAnOldPaymentWithoutTheLog() {
        send(List.of(List.of(open(1), open(2))));
        final List<Command> legs = Payment.of(Id128.of(7), transfer(0), transfer(0).toBuilder().amount(1).build()).commands();
        send(List.of(legs));
        payOthers(1_000_000);
        assertEquals(List.of(5L, 1L), read(7).details().legs().stream().map(TransferRecord::amount).toList());
    }

    /** Looks a transfer up in one member, beside the log. */
    private Result read(final long id) {
        return read(Id128.of(id));
    }

    private Result read(final Id128 id) {
        final CommandBatch batch = new CommandBatch(1);
        Command.of(Operation.LOOKUP_TRANSFER).id(id).build().encode(batch);
        final ResultBatch results = new ResultBatch(one.ledger.rows());
        results.frames().wrap(new UnsafeBuffer(new byte[ResultFrame.BYTES]), 1);
        one.ledger.read(new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), 1), results.frames(), one.ledger.rows());
        return results.result(0);
    }

    private static Command lookup(final long id) {
        return Command.of(Operation.LOOKUP_TRANSFER).id(id).build();
    }

    @Test
    void shouldSayWhyAnOldPaymentWasDeclined() {
        final Command wallet = open(3).toBuilder().flags(AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS).creditLimit(3).build();
        final Command payment = transfer(7).toBuilder().debitAccountId(3).build();
        final Result first = send(List.of(List.of(open(1), open(2), wallet, payment))).get(3);
        assertEquals(ResultCode.EXCEEDS_CREDITS, first.code());
        assertEquals(new Figures(3, 3), first.figures());
        for (int age = 1; age < 3; age++) {
            payOthers(age * 1_000_000L);
            final List<Result> later = new ArrayList<>(List.of(read(7)));
            later.addAll(send(List.of(List.of(lookup(7)), List.of(payment))));
            assertEquals(List.of(ResultCode.DECLINED, ResultCode.DECLINED, ResultCode.ID_ALREADY_FAILED), codes(later));
            later.forEach(result -> assertEquals(first.figures(), result.figures()));
        }
    }

    @Test
    void shouldNotStartWithoutThePast() {
        send(List.of(List.of(open(1), open(2))));
        payOthers(1_000_000);
        final StateException refusal = assertThrows(StateException.class, () -> HistoryOpening.open(MapHistory::new, one.ledger));
        assertTrue(refusal.getMessage().startsWith("history: some of the records up to "), refusal.getMessage());
        assertTrue(refusal.getMessage().contains("history-copy"), refusal.getMessage());
    }
}

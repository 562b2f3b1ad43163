package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.check.BatchCheck;
import io.suanpan.engine.check.FrameCheck;
import io.suanpan.engine.check.FrameFault;
import io.suanpan.engine.check.VersionCheck;
import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.keys.Signatures;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Frames of the calls on orders: values and back, damaged frames, older rules, and the bounds of keys. */
class CallFramesTest {
    private static final String UUID = "e3b0c442-98fc-4c14-9afb-f4c8996fb924";
    private static final List<Command> CALLS = Stream.of(
        OrderCall.pay("单".repeat(33), List.of(new Party(1, 70), new Party(2, 30)), List.of(new Party(3, 100))).scope("s".repeat(32))
            .authorize(Integer.MAX_VALUE).code(7).metadata(Map.of("b", "茶".repeat(97), "a", "")),
        OrderCall.pay("1", 1, 2, 100).authorize(0), OrderCall.capture("1", "C").amount(50).notFinal(),
        OrderCall.refund("1", "R").amount(5).keepFees().attempt(1), OrderCall.dispute("1", "D").fee(3, 4), OrderCall.winDispute("1", "D"),
        OrderCall.read("1"), OrderCall.cancel("1")).map(OrderCall::build).toList();
    /** Each has something that came with version 5. */
    private static final List<Command> FACTS = Stream.of(
        OrderCall.pay("2", 1, 2, 100).authorize(9).scope(UUID), OrderCall.raise("2", "T", 1).scope(UUID), OrderCall.fail("2").scope(UUID),
        OrderCall.pay("3", 1, 2, 100).scope(UUID), OrderCall.refund("3", "R").amount(1).metadata(Map.of("a", "b")).scope(UUID),
        OrderCall.failRefund("3", "R").scope(UUID), OrderCall.dispute("3", "D").despiteRefunds().payee(2).scope(UUID),
        OrderCall.loseDispute("3", "D").round(2).returnFee().scope(UUID)).map(OrderCall::build).toList();
    private static final Command SPLIT_FACT = splitFact().build();
    private static final List<Command> ALL = Stream.of(CALLS, FACTS, List.of(SPLIT_FACT)).flatMap(List::stream).toList();

    private final Ledger ledger = new Ledger(new LedgerContext().accounts(16).transfers(1_024).holds(64));

    @BeforeEach
    void open() {
        apply(batch(
            IntStream.rangeClosed(1, 5).mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(1).code(1).build()).toList()));
        apply(batch(List.of(Command.of(Operation.SET_RULE).rule("r").fees(List.of(Fee.to(5, 2).withFixed(1))).build())));
    }

    private static OrderCall splitFact() {
        return OrderCall.pay("4", List.of(new Party(1, 2)), List.of(new Party(2, 1), new Party(3, 1))).byChannel();
    }

    private static boolean isAccepted(final OrderCall call, final RulesVersion rules) {
        return isAccepted(batch(List.of(call.build())), rules);
    }

    private static CommandBatch batch(final List<Command> commands) {
        final CommandBatch batch = CommandBatch.onHeap(commands.stream().mapToInt(Command::frames).sum() + 1);
        commands.forEach(command -> command.encode(batch));
        return batch.references(commands);
    }

    private static boolean isAccepted(final CommandBatch batch, final RulesVersion rules) {
        return IntStream.range(0, batch.count()).map(i -> i << CommandFrame.SHIFT).allMatch(
            at -> FrameCheck.fault(batch.buffer(), at, CommandFrame.BYTES) == null && VersionCheck.isKnown(rules, batch.buffer(), at))
            && BatchCheck.fit(batch.buffer(), 0, batch.count() << CommandFrame.SHIFT, batch.references());
    }

    private List<Result> apply(final CommandBatch batch) {
        assertTrue(isAccepted(batch, RulesVersion.NEWEST));
        final FrameWindow frames = new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), batch.count());
        final ResultBatch results = new ResultBatch(ledger.rows());
        Numbering.number(frames, 1, ledger.sequence(), ledger.timestamp(), ledger.rules());
        ledger.apply(frames,
            results.frames().wrap(new UnsafeBuffer(new byte[batch.count() * ResultFrame.BYTES]), batch.count() - batch.references()));
        final List<Result> decoded = results.toList();
        ledger.rows().freeAll();
        return decoded;
    }

    private String send(final String bounds, final Command command) {
        final CommandBatch batch = batch(List.of(command));
        Signatures.sign(batch, bounds.isEmpty() ? 1 : 2, Bounds.parse(bounds));
        final Result result = apply(batch).get(0);
        return result.code().text() + (result.order() == null ? "" : " " + result.order().state().text());
    }

    @Test
    void shouldReadBackEachCall() {
        final CommandBatch batch = batch(ALL);
        final FrameWindow frames = new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), batch.count());

        assertEquals(ALL, IntStream.range(0, batch.count()).filter(i -> Extension.ORDER_NUMBER.isAt(batch.buffer(), frames.offset(i)))
            .mapToObj(i -> OrderCodec.decode(frames, i)).toList());
        assertEquals(List.of(ResultCode.OK), apply(batch).stream().map(Result::code).distinct().toList());
    }

    /** The calls are dry runs, so each batch meets the same books. */
    @Test
    void shouldRefuseOrAnswerEachFlippedBit() {
        final CommandBatch whole = batch(
            ALL.stream().map(call -> call.toBuilder().flags(call.flags() | TransferFlags.DRY_RUN).build()).toList());
        final Set<FrameFault> unseen = EnumSet.range(FrameFault.SCOPE_TEXT, FrameFault.CHANNEL_NUMBER_TEXT);
        int answered = 0;
        for (int bit = 0; bit < whole.count() * CommandFrame.BYTES * Byte.SIZE; bit++) {
            final int at = bit / Byte.SIZE;
            final CommandBatch batch = whole.copy();
            batch.buffer().putByte(at, (byte) (batch.buffer().getByte(at) ^ 1 << bit % Byte.SIZE));
            final int frame = at / CommandFrame.BYTES;
            unseen.remove(FrameCheck.fault(batch.buffer(), frame << CommandFrame.SHIFT, CommandFrame.BYTES));
            final boolean isDry = frame >= ALL.size()
                || (CommandFrame.flags(batch.buffer(), frame << CommandFrame.SHIFT) & TransferFlags.DRY_RUN) != 0;
            if (at % CommandFrame.BYTES < CommandFrame.TIMESTAMP && isDry && isAccepted(batch, RulesVersion.NEWEST)) {
                answered += apply(batch).size();
                assertEquals(0, ledger.transfers() + ledger.holds(), "bit " + bit);
            }
        }
        assertEquals(Set.of(), unseen);
        assertTrue(answered > 1_000, "too few flips were well-formed");
    }

    @Test
    void shouldRefuseACallThatLacksAnExtension() {
        for (final Command call : CALLS) {
            final CommandBatch shorter = CommandBatch.onHeap(call.frames());
            shorter.addAll(batch(List.of(call)).buffer(), 0, call.frames() - 1);
            assertFalse(isAccepted(shorter, RulesVersion.NEWEST), call::toString);
        }
    }

    @Test
    void shouldRefuseAllThatIsNewUnderVersionFour() {
        final CommandBatch bounded = batch(List.of(Command.of(Operation.LOOKUP_ACCOUNT).id(1).build()));
        Signatures.sign(bounded, 1, Bounds.parse("needs-scope"));
        final Stream<OrderCall> calls = Stream.of(OrderCall.read("1").scope(UUID), OrderCall.fail("1"), OrderCall.failRefund("1", "R"),
            OrderCall.raise("1", "T", 1), OrderCall.refund("1", "R").payer(1), OrderCall.capture("1", "C").payee(2),
            OrderCall.refund("1", "R").metadata(Map.of("a", "")), OrderCall.dispute("1", "D").despiteRefunds(),
            OrderCall.winDispute("1", "D").amount(1), OrderCall.winDispute("1", "D").round(1), OrderCall.loseDispute("1", "D").returnFee());

        Stream.concat(Stream.of(bounded), calls.map(call -> batch(List.of(call.build()))))
            .forEach(batch -> assertTrue(isAccepted(batch, RulesVersion.V5) && !isAccepted(batch, RulesVersion.V4)));
    }

    @Test
    void shouldIncludeFeesOnlyInAnAmountOfTheChannel() {
        final List<Command> fact = List.of(OrderCall.refund("1", "R").amount(5).byChannel().includesFees().build());
        assertTrue(isAccepted(batch(fact), RulesVersion.V7) && !isAccepted(batch(fact), RulesVersion.V6));
        assertTrue(Stream.of(OrderCall.refund("1", "R").amount(5), OrderCall.refund("1", "R").byChannel(),
            OrderCall.capture("1", "C").amount(5), OrderCall.capture("1", "C").byChannel(), OrderCall.pay("1", 1, 2, 5),
            OrderCall.reverse("1", "V"), splitFact())
            .noneMatch(call -> isAccepted(call.includesFees(), RulesVersion.V7) || isAccepted(call, RulesVersion.V8)));
    }

    @Test
    void shouldRefuseAllThatIsNewUnderVersionSeven() {
        Stream.of(OrderCall.failCapture("1", "C"), OrderCall.failCancellation("1"), OrderCall.reverse("1", "V"),
            OrderCall.reverse("1", "V").includesFees(false).amount(5), OrderCall.reverse("1", "V").amount(5).includesFees(),
            OrderCall.pay("1", 1, 2, 5).byChannel().includesFees(), splitFact().includesFees(false),
            OrderCall.capture("1", "C").amount(5).byChannel().includesFees(false),
            OrderCall.refund("1", "R").amount(5).byChannel().includesFees().includesFees(false))
            .forEach(call -> assertTrue(isAccepted(call, RulesVersion.V8) && !isAccepted(call, RulesVersion.V7), call.build()::toString));
        assertTrue(isAccepted(OrderCall.loseDispute("1", "D"), RulesVersion.V7), "its flag has the bit of includes_fees:false");
    }

    @Test
    void shouldGiveEachValueOfIncludesFeesOneEncoding() {
        for (final OrderCall call : List.of(OrderCall.pay("1", 1, 2, 5), OrderCall.refund("1", "R").amount(5),
            OrderCall.capture("1", "C").byChannel(), OrderCall.reverse("1", "V"))) {
            final Command plain = call.build();
            assertEquals(plain, call.includesFees(false).build());
            assertFalse(isAccepted(with(plain, OrderFrames.EXCLUDES_FEES), RulesVersion.NEWEST), plain::toString);
        }
        assertFalse(isAccepted(with(OrderCall.reverse("1", "V").amount(5).includesFees().build(), OrderFrames.EXCLUDES_FEES),
            RulesVersion.NEWEST));
    }

    private static CommandBatch with(final Command call, final int flag) {
        return batch(List.of(call.toBuilder().flags(call.flags() | flag).build()));
    }

    @Test
    void shouldRefuseANegativeTimeoutAndAReversalOfNothing() {
        assertThrows(IllegalArgumentException.class, () -> OrderCall.pay("1", 1, 2, 5).authorize(-90));
        assertThrows(IllegalArgumentException.class, () -> OrderCall.raise("1", "T", 5).timeout(-90));
        assertThrows(IllegalArgumentException.class, () -> OrderCall.reverse("1", "V").amount(0));
        assertFalse(isAccepted(batch(List.of(OrderCall.reverse("1", "V").build().toBuilder().amount(0).build())), RulesVersion.NEWEST));
    }

    @ParameterizedTest
    @CsvSource({"ledgers=1, false", "guarded-only channel-facts, false", "channel-facts, true"})
    void shouldLetOnlyAKeyForFactsUndoWhatTheChannelHasFailed(final String bounds, final boolean isAllowed) {
        for (final OrderCall call : List.of(OrderCall.failCapture("1", "C"), OrderCall.failCancellation("1"),
            OrderCall.reverse("1", "V"))) {
            assertEquals(isAllowed, !send(bounds, call.dryRun().build()).startsWith("out_of_bounds"), call.build()::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"ledgers=1, false", "guarded-only, false", "channel-facts, true"})
    void shouldLetOnlyAKeyForFactsBookWhatTheChannelHasTaken(final String bounds, final boolean isAllowed) {
        apply(batch(List.of(OrderCall.pay("T", 1, 2, 1).authorize(0).build())));
        for (final OrderCall call : List.of(OrderCall.pay("U", 1, 2, 1), OrderCall.capture("T", "C").amount(2))) {
            final Command fact = call.byChannel().build();
            assertEquals(isAllowed ? "ok paid" : "out_of_bounds", send(bounds, fact));
            assertTrue(isAccepted(batch(List.of(fact)), RulesVersion.V7) && !isAccepted(batch(List.of(fact)), RulesVersion.V6));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        // bounds | an order without scope | one without rule | a failed refund | a chargeback despite refunds
        "ledgers=1                            | ok paid       | ok paid       | out_of_bounds | out_of_bounds",
        "needs-scope channel-facts            | out_of_bounds | ok paid       | ok paid       | ok disputed",
        "needs-rule no-disputes channel-facts | ok paid       | out_of_bounds | ok paid       | out_of_bounds"})
    void shouldTakeFactsOnlyFromAKeyWithTheRight(final String bounds, final String unscoped, final String free, final String failure,
        final String chargeback) {
        send("", OrderCall.pay("1", 1, 2, 100).scope("a").build());
        send("", OrderCall.refund("1", "R").scope("a").build());

        assertEquals(List.of(unscoped, free, failure, chargeback), Stream.of(OrderCall.pay("2", 1, 2, 100).rule("r"),
            OrderCall.pay("3", 1, 2, 100).scope("a"), OrderCall.failRefund("1", "R").scope("a"),
            OrderCall.dispute("1", "D").despiteRefunds().scope("a")).map(call -> send(bounds, call.build())).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        // bounds | a refund by the channel | a refund of the fee by its id | fee that stays after a cancellation
        "no-disputes               | out_of_bounds      | out_of_bounds    | 15",
        "ledgers=1                 | out_of_bounds      | out_of_bounds    | 15",
        "no-disputes channel-facts | ok partly_refunded | out_of_bounds    | 15",
        "channel-facts             | ok partly_refunded | belongs_to_order | 0"})
    void shouldLeaveTheFeeOfADisputeUnlessTheKeyHasTheRight(final String bounds, final String fact, final String byId, final long fee) {
        final Id128 dispute = apply(batch(Stream.of(OrderCall.pay("1", 1, 2, 100), OrderCall.dispute("1", "D").fee(15, 5),
            OrderCall.winDispute("1", "D")).map(OrderCall::build).toList())).get(1).id();
        final Command refund = OrderCall.refund("1", "R").amount(10).byChannel().build();

        assertFalse(isAccepted(batch(List.of(refund)), RulesVersion.V5));
        assertEquals("out_of_bounds", send(bounds + " guarded-only", refund));
        assertEquals(fact, send(bounds, refund));
        assertEquals(byId, send(bounds, Command.of(Operation.REFUND).id(9).reference(LegIds.leg(dispute, 2)).amount(1).build()));
        assertEquals("ok cancelled", send(bounds, OrderCall.cancel("1").build()));
        assertEquals(-fee, apply(batch(List.of(OrderCall.read("1").build()))).get(0).order().kept());
    }

    @Test
    void shouldRefuseAllThatIsNewUnderVersionThree() {
        final Fee fee = Fee.to(5, 2);
        final CommandBatch scoped = batch(List.of(Command.of(Operation.LOOKUP_ACCOUNT).id(1).build()));
        Signatures.sign(scoped, 1, Bounds.parse("ledgers=1 scopes=a"));
        final Stream<Command> rules = Stream.of(fee.paidOnTop(), fee.keptAtRefunds(), fee.withCover(4))
            .map(one -> Command.of(Operation.SET_RULE).rule("r").fees(List.of(one)).build());

        Stream.concat(Stream.of(scoped), Stream.concat(CALLS.stream(), rules).map(command -> batch(List.of(command))))
            .forEach(batch -> assertTrue(isAccepted(batch, RulesVersion.V4) && !isAccepted(batch, RulesVersion.V3)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        // bounds | a new order | then, of another key's order: a read | a dispute | a refund
        "scopes=a,b channel-facts | ok paid | ok paid | ok disputed | ok disputed",
        "scopes=b channel-facts | out_of_bounds | out_of_bounds | out_of_bounds | out_of_bounds",
        "accounts=1-2 channel-facts | out_of_bounds | ok paid | ok disputed | ok disputed",
        "accounts=1-2 rules=r channel-facts | ok paid | ok paid | ok disputed | ok disputed",
        "accounts=2 channel-facts | out_of_bounds | ok paid | out_of_bounds | out_of_bounds",
        "accounts=3-5 channel-facts | out_of_bounds | out_of_bounds | out_of_bounds | out_of_bounds",
        "ledgers=2 channel-facts | out_of_bounds | out_of_bounds | out_of_bounds | out_of_bounds",
        "max-amount=10 channel-facts | out_of_bounds | ok paid | ok disputed | out_of_bounds disputed",
        "guarded-only channel-facts | out_of_bounds | ok paid | out_of_bounds | out_of_bounds paid"})
    void shouldKeepAKeyInsideItsBounds(final String bounds, final String pay, final String read, final String dispute,
        final String refund) {
        send("", OrderCall.pay("1", 1, 2, 100).scope("a").rule("r").build());

        assertEquals(List.of(pay, read, dispute, refund),
            Stream
                .of(OrderCall.pay("2", 1, 2, 100).rule("r"), OrderCall.read("1"), OrderCall.dispute("1", "D").amount(10),
                    OrderCall.refund("1", "R"))
                .map(call -> send(bounds, call.scope("a").build())).toList());
    }

    @ParameterizedTest
    @CsvSource({"V7, not_found, ok cancelled, true", "V8, out_of_bounds, out_of_bounds, false"})
    void shouldTellAKeyWithoutScopesNothingOfOtherNumbers(final RulesVersion rules, final String free, final String cancelled,
        final boolean showsFigures) {
        ledger.rules(rules);
        final Command guarded = Command.of(Operation.OPEN_ACCOUNT).id(6).ledger(1).code(1)
            .flags(AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS).build();
        apply(batch(List.of(guarded, OrderCall.pay("own", 1, 2, 9).build(), OrderCall.pay("other", 3, 4, 9).build(),
            OrderCall.cancel("cancelled").build(), OrderCall.pay("declined", 6, 2, 9).build())));

        assertEquals(List.of("ok paid", "out_of_bounds", free, cancelled),
            Stream.of("own", "other", "free", "cancelled").map(number -> send("accounts=1-2", OrderCall.read(number).build())).toList());
        assertEquals(free, send("accounts=1-2", Command.of(Operation.LOOKUP_TRANSFER).id(99).build()));
        assertEquals("not_found", send("accounts=1-2 scopes=a", OrderCall.read("free").scope("a").build()));
        final CommandBatch read = batch(List.of(OrderCall.read("declined").build()));
        Signatures.sign(read, 2, Bounds.parse("accounts=2,6"));
        assertEquals(showsFigures, apply(read).get(0).figures() != null);
    }

    /** The payee and the payer have spent all that they had, so each of these calls would overdraw one of them. */
    @ParameterizedTest
    @CsvSource({"V7, accounts=1-9 scopes=a, true", "V8, accounts=1-9 scopes=a, false", "V8, ledgers=1, false",
        "V8, accounts=1-9 scopes=a channel-facts, true", "V8, '', true"})
    void shouldLetOnlyAKeyForFactsOverdrawByADispute(final RulesVersion rules, final String bounds, final boolean overdraws) {
        ledger.rules(rules);
        IntStream.of(6, 7).forEach(id -> send("", Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(1).code(1)
            .flags(AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS).build()));
        Stream.of(OrderCall.pay("in", 1, 6, 100), OrderCall.pay("1", 6, 7, 100), OrderCall.dispute("1", "D").amount(10),
            OrderCall.pay("2", 6, 1, 10), OrderCall.pay("3", 7, 1, 90))
            .forEach(call -> assertTrue(send("", call.scope("a").build()).startsWith("ok")));

        Stream.of(OrderCall.dispute("1", "E"), OrderCall.dispute("1", "E").amount(1).fee(1_000_000, 2), OrderCall.winDispute("1", "D"))
            .map(call -> send(bounds, call.scope("a").dryRun().build()))
            .forEach(answer -> assertTrue(answer.startsWith(overdraws ? "ok" : "out_of_bounds"), answer));
    }

    @Test
    void shouldGiveAKeyWithScopesNoOtherWayToPayments() {
        final Id128 id = apply(batch(List.of(OrderCall.pay("1", 1, 2, 100).scope("a").build()))).get(0).id();

        Stream.of(OrderCall.cancel("1").build(), Command.of(Operation.LOOKUP_TRANSFER).id(id).build(),
            Command.of(Operation.REVERSE).id(9).reference(id).build(), Command.of(Operation.TRANSFER).id(id).build())
            .forEach(command -> assertEquals("out_of_bounds", send("scopes=b", command), command::toString));
    }

    @ParameterizedTest
    @CsvSource({"a|1|ab||, true", "||, true", "b|1|a|2|, false", "a|1|a|2|, false", "a|1, false", "a|, false", "a|é|, false"})
    void shouldTakeMetadataInOneEncodingOnly(final String latin, final boolean isTaken) {
        final CommandBatch batch = batch(List.of(OrderCall.pay("1", 1, 2, 3).build()));
        batch.buffer().putBytes(batch.attach(0, Extension.METADATA) + ReferenceFrames.TEXT,
            latin.replace('|', OrderFrames.END_OF_ITEM).getBytes(StandardCharsets.ISO_8859_1));

        assertEquals(isTaken, isAccepted(batch, RulesVersion.NEWEST));
    }
}

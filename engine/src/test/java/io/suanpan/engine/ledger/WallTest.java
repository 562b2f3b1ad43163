package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Laws of the wall between orders and commands with ids, for all short stories of one number. The model checks each answer too. */
final class WallTest {
    private static final long PAYER = 1;
    private static final long PAYEE = 3;
    private static final long OTHER_PAYEE = 4;
    private static final long FEES = 6;
    private static final String RULE = "card";

    private OrderOracle oracle;
    private long ids;

    private enum Move {
        PAY_ORDER, AUTHORIZE_CART, CAPTURE_ORDER, REFUND_ORDER, DISPUTE_ORDER, PAY, TRANSFER, ENTRY, HOLD, CAPTURE, REFUND
    }

    /** One number, with the ids of its commands that were done, and what they and its calls have charged the payer. */
    private static final class Story {
        private final List<Move> moves;
        private final String number;
        private final List<Id128> done = new ArrayList<>();
        private boolean hasCall;
        private long charged;

        Story(final List<Move> moves) {
            this.moves = moves;
            this.number = moves.toString();
        }
    }

    /** The first move has left the memory when the others come. */
    @Test
    void shouldLetNoNumberBeMovedByBoth() {
        open(RulesVersion.NEWEST);
        final List<Story> stories = stories();
        stories.forEach(story -> tell(story, story.moves.subList(0, 1)));
        oracle.age();
        for (final Story story : stories) {
            tell(story, story.moves.subList(1, story.moves.size()));
            assertFalse(story.hasCall && !story.done.isEmpty(), story.number);
            giveBack(story);
        }
        oracle.requireSameState();
    }

    @Test
    void shouldGiveBackAllThatOlderRulesHaveLetBothTake() {
        open(RulesVersion.V7);
        final List<Story> stories = stories();
        stories.forEach(story -> tell(story, story.moves));
        apply(Command.of(Operation.UPGRADE).id(RulesVersion.V8.number()).build());
        oracle.age();
        stories.forEach(this::giveBack);
        oracle.requireSameState();
    }

    /** Any two moves after one that takes money, and then the capture of the number's hold. */
    private static List<Story> stories() {
        return Stream.of(Move.PAY_ORDER, Move.AUTHORIZE_CART, Move.PAY, Move.TRANSFER, Move.ENTRY, Move.HOLD)
            .flatMap(first -> Stream.of(Move.values())
                .flatMap(second -> Stream.of(Move.values()).map(third -> new Story(List.of(first, second, third, Move.CAPTURE)))))
            .toList();
    }

    private void open(final RulesVersion rules) {
        oracle = new OrderOracle(OrderOracle.withHistory().holds(1_000), rules, 0);
        apply(Command.of(Operation.SET_RULE).rule(RULE).fees(List.of(Fee.to(FEES, 2).withRatePpm(10_000))).build());
        apply(posting(Operation.TRANSFER, PAYEE, 100_000).id(++ids).build());
    }

    private void tell(final Story story, final List<Move> moves) {
        final long before = charged();
        for (final Move move : moves) {
            final List<Command> commands = commands(move, story.number);
            final Result result = oracle.apply(commands).get(0);
            if (result.code() == ResultCode.OK && commands.get(0).order() != null) {
                story.hasCall = true;
            } else if (result.code() == ResultCode.OK) {
                story.done.add(result.id());
            }
        }
        story.charged += charged() - before;
    }

    /** Tries both ways. Whichever answers, the payer must get exactly its money. */
    private void giveBack(final Story story) {
        final long before = charged();
        Stream.of(OrderCall.winDispute(story.number, "D"), OrderCall.fail(story.number), OrderCall.refund(story.number, "rest"))
            .forEach(oracle::apply);
        story.done.forEach(id -> apply(Command.of(Operation.REVERSE).id(++ids).reference(id).build()));
        assertEquals(story.charged, before - charged(), story.number);
    }

    private List<Command> commands(final Move move, final String number) {
        final Id128 payment = ReferenceIds.id(ReferenceIds.ENTRY, number, 1);
        return switch (move) {
            case PAY_ORDER -> List.of(OrderCall.pay(number, PAYER, PAYEE, 1_000).rule(RULE).build());
            case AUTHORIZE_CART -> List.of(OrderCall.pay(number, List.of(new Party(PAYER, 1_000)),
                List.of(new Party(PAYEE, 600), new Party(OTHER_PAYEE, 400))).authorize(0).build());
            case CAPTURE_ORDER -> List.of(OrderCall.capture(number, "C").amount(500).notFinal().build());
            case REFUND_ORDER -> List.of(OrderCall.refund(number, "R").amount(100).build());
            case DISPUTE_ORDER -> List.of(OrderCall.dispute(number, "D").amount(200).build());
            case PAY -> List.of(posting(Operation.PAY, PAYEE, 1_000).rule(RULE).merchantReference(number).build());
            case TRANSFER -> List.of(posting(Operation.TRANSFER, PAYEE, 1_000).merchantReference(number).build());
            case ENTRY -> Payment.of(number, 1, posting(Operation.TRANSFER, PAYEE, 600).build(),
                posting(Operation.TRANSFER, OTHER_PAYEE, 400).build()).commands();
            case HOLD -> List.of(posting(Operation.HOLD, OTHER_PAYEE, 300).merchantReference(number).build());
            case CAPTURE -> List.of(Command.of(Operation.CAPTURE).id(++ids).merchantReference(number)
                .reference(ReferenceIds.id("hold", number, 1)).amount(300).build());
            case REFUND ->
                List.of(Command.of(Operation.REFUND).id(++ids).reference(payment).amount(100).flags(TransferFlags.PROPORTIONAL).build());
        };
    }

    private static CommandBuilder posting(final Operation operation, final long payee, final long amount) {
        return Command.of(operation).debitAccountId(PAYER).creditAccountId(payee).amount(amount).ledger(156).code(1);
    }

    private long charged() {
        final Balances payer = apply(Command.of(Operation.LOOKUP_ACCOUNT).id(PAYER).build()).account().balances();
        return payer.debitsPending() + payer.debitsPosted() - payer.creditsPosted();
    }

    private Result apply(final Command command) {
        return oracle.apply(List.of(command)).get(0);
    }
}

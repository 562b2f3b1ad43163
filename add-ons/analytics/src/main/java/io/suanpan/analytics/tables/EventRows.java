package io.suanpan.analytics.tables;

import io.suanpan.analytics.tables.ChainSales.Leg;
import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.backoffice.events.DeclineEvent;
import io.suanpan.backoffice.events.ExpiryEvent;
import io.suanpan.backoffice.events.PaymentEvent;
import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.PayeeRecord;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.engine.ledger.orders.OrderView;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns payments, expiries, declines and changes of orders into rows. */
final class EventRows {
    private final Stage stage;
    /** Payments that wait for the end of their chain, because a later one can be their fee. */
    private final List<PaymentEvent> chain = new ArrayList<>();

    private final List<List<Leg>> chainLegs = new ArrayList<>();
    private final ChainSales sales = new ChainSales();
    private long chainSequence;

    EventRows(final Stage stage) {
        this.stage = stage;
    }

    void add(final BookEvent event) {
        if (event instanceof PaymentEvent payment && payment.isConfirmation()) {
            addConfirmation(payment.first());
        } else if (event instanceof PaymentEvent payment) {
            if (payment.request().chain() != chainSequence) {
                endChain();
                chainSequence = payment.request().chain();
            }
            chain.add(payment);
            chainLegs.add(sales.add(payment));
        } else if (event instanceof ExpiryEvent expiry) {
            addHoldChange(expiry.movement(), expiry.order(), null);
        } else if (event instanceof DeclineEvent decline) {
            addDecline(decline);
        }
        if (event.order() != null && event.order().record() != null && namesAndChangesOrder(event)) {
            addOrderChange(event);
        }
    }

    /** Adds the payments that still wait. */
    void endChain() {
        for (int i = 0; i < chain.size(); i++) {
            addPayment(chain.get(i), chainLegs.get(i));
        }
        chain.clear();
        chainLegs.clear();
        sales.clear();
    }

    private static boolean namesAndChangesOrder(final BookEvent event) {
        if (event instanceof DeclineEvent decline) {
            return decline.command().order() == null
                || (decline.command().operation() == Operation.PAY_ORDER && decline.result().isTransient());
        }
        return event instanceof PaymentEvent payment ? payment.operation() != Operation.RELEASE : !(event instanceof ExpiryEvent);
    }

    private void addConfirmation(final Movement movement) {
        final Posting posting = movement.posting();
        begin(Table.CONFIRMATIONS, movement).text(movement.kind()).number(posting.creditUnconfirmedChange())
            .number(posting.credit().unconfirmed()).numberIf(posting.key() != 0, posting.key()).end();
    }

    private void addOrderChange(final BookEvent event) {
        final OrderView view = event.order();
        final OrderRecord order = view.record();
        stage.rows(Table.ORDER_CHANGES).begin(order.ledger()).number(event.sequence()).number(view.sequence())
            .time(event.timestamp()).order(view).text(order.state().text()).text(view.reason() == null ? null : view.reason().text())
            .number(order.attempt()).id(view.id()).numberIf(order.code() != 0, order.code()).numberIf(order.payer() > 0, order.payer())
            .numberIf(order.payee() > 0, order.payee()).number(order.amount()).number(order.reserved()).number(order.captured())
            .number(order.fee()).number(order.net()).number(order.refunded()).number(order.feeRefunded()).number(order.disputed())
            .number(order.chargedBack()).number(order.payeeFigures().size()).end();
        for (final PayeeRecord payee : order.payeeFigures()) {
            stage.rows(Table.PAYEE_CHANGES).begin(order.ledger()).number(event.sequence()).number(view.sequence())
                .numberIf(payee.account() > 0, payee.account()).text(payee.rule()).numberIf(payee.ruleVersion() != 0, payee.ruleVersion())
                .number(payee.amount()).number(payee.reserved()).number(payee.captured()).number(payee.fee()).number(payee.refunded())
                .number(payee.feeRefunded()).number(payee.disputed()).number(payee.chargedBack()).number(payee.kept()).end();
        }
    }

    private void addPayment(final PaymentEvent payment, final List<Leg> made) {
        final boolean isBackwards = !made.get(0).posting.id().equals(payment.id());
        final List<Leg> posted = new ArrayList<>(made.size());
        for (int i = 0; i < made.size(); i++) {
            final Leg leg = made.get(i);
            final Posting posting = leg.posting;
            if (postsMoney(leg.movement)) {
                posted.add(isBackwards ? 0 : posted.size(), leg);
                begin(Table.POSTINGS, leg.movement).text(leg.movement.kind()).id(posting.id()).number(isBackwards ? made.size() - i : i + 1)
                    .id(posting.reference()).numberIf(posting.key() != 0, posting.key()).order(payment.order())
                    .role(leg.role).numberIf(leg.hasFees, leg.fees)
                    .text(posting.order() == null ? null : posting.order().step().text())
                    .number(posting.debitUnconfirmedChange()).number(posting.creditUnconfirmedChange()).end();
            }
            if (!postsMoney(leg.movement) || posting.kind() == Operation.CAPTURE) {
                addHoldChange(leg.movement, payment.order(), payment.isCall() ? leg.role : null);
            }
        }
        if (payment.operation() == Operation.FAIL_REFUND || payment.operation() == Operation.FAIL_CANCELLATION) {
            addFailure(payment, posted);
        } else if (!posted.isEmpty() && payment.isCall() && PostingRole.failsSale(posted.get(0).posting.order().step())) {
            addFailedSale(payment, posted);
        } else if (!posted.isEmpty() && posted.get(0).role != Role.NOTE && payment.operation() != Operation.DISPUTE_ORDER
            && payment.operation() != Operation.CLOSE_DISPUTE) {
            addSummary(payment, posted);
        }
    }

    /** A reversal releases a hold, or gives posted money back. */
    private static boolean postsMoney(final Movement leg) {
        return switch (leg.posting().kind()) {
            case TRANSFER, CAPTURE, REFUND -> true;
            case REVERSE -> leg.posted() != 0;
            default -> false;
        };
    }

    /** The fees are the later legs that a merchant pays, or gets back. Of a command with an id, only the first leg is the sale. */
    private void addSummary(final PaymentEvent payment, final List<Leg> legs) {
        final Posting first = legs.get(0).posting;
        final boolean isBack = first.kind() == Operation.REFUND || first.kind() == Operation.REVERSE;
        final List<Long> merchants = new ArrayList<>(1);
        long amount = 0;
        long fees = 0;
        for (final Leg each : legs) {
            final Posting leg = each.posting;
            final Role role = payment.isCall() ? each.role : merchants.isEmpty() ? Role.SALE : Role.FEE;
            if (role == Role.SALE) {
                merchants.add((isBack ? leg.debit() : leg.credit()).accountId());
                amount += leg.amount();
            } else if (role == Role.FEE && merchants.contains((isBack ? leg.credit() : leg.debit()).accountId())) {
                fees += leg.amount();
            } else if (role == Role.FEE && !isBack && leg.kind() == Operation.REFUND && merchants.contains(leg.credit().accountId())) {
                fees -= leg.amount(); // a capture has reached a cheaper band
            }
        }
        final Rows row = begin(isBack ? Table.REFUNDS : Table.PAYMENTS, legs.get(0).movement, amount)
            .text(isBack && !payment.isCall() ? first.kind().text() : name(payment.operation(), payment.isEntry()))
            .number(fees).number(legs.size()).id(first.reference());
        if (!isBack) {
            row.text(first.rule()).numberIf(first.ruleVersion() != 0, first.ruleVersion());
        }
        row.order(payment.order()).end();
    }

    /** The row of the refund again, with negative amounts. So sums show what has really gone back. */
    private void addFailure(final PaymentEvent failure, final List<Leg> legs) {
        final Set<Long> merchants = legs.stream().filter(leg -> leg.role == Role.SALE).map(Leg::credit).collect(Collectors.toSet());
        final long fees = legs.stream().filter(leg -> leg.role == Role.FEE && merchants.contains(leg.debit()))
            .mapToLong(leg -> leg.posting.amount()).sum()
            - legs.stream().filter(leg -> failure.order().fees().contains(leg.posting.reference()) && merchants.contains(leg.credit()))
                .mapToLong(leg -> leg.posting.amount()).sum(); // after a later capture, the failure corrects the fees
        final Posting first = legs.get(0).posting;
        final Balances debitOfRefund = first.credit();
        final Balances creditOfRefund = first.debit();
        begin(Table.REFUNDS, legs.get(0).movement, -failure.amount(), debitOfRefund, creditOfRefund).text(failure.operation().text())
            .number(-fees).number(legs.size()).id(first.reference()).order(failure.order()).end();
    }

    /** The row of the payment again, with negative amounts. So sums show what has really been sold. */
    private void addFailedSale(final PaymentEvent failure, final List<Leg> legs) {
        final List<Leg> sales = legs.stream().filter(leg -> leg.role == Role.SALE).toList();
        final Set<Long> merchants = sales.stream().map(Leg::debit).collect(Collectors.toSet());
        final long fees = legs.stream().filter(leg -> leg.role == Role.FEE).mapToLong(leg -> {
            final boolean isNew = leg.posting.kind() == Operation.TRANSFER; // the smaller sale can reach a dearer band
            return merchants.contains(isNew ? leg.debit() : leg.credit()) ? (isNew ? 1 : -1) * leg.posting.amount() : 0;
        }).sum();
        final Leg first = sales.isEmpty() ? legs.get(0) : sales.get(0);
        final long amount = sales.stream().mapToLong(leg -> leg.posting.amount()).sum();
        begin(Table.PAYMENTS, first.movement, -amount, /* debit= */ first.posting.credit(), /* credit= */ first.posting.debit())
            .text(failure.operation().text())
            .number(fees).number(legs.size()).id(Id128.ZERO).text(null).numberIf(false, 0).order(failure.order()).end();
    }

    private void addHoldChange(final Movement change, final OrderView order, final Role role) {
        final Posting posting = change.posting();
        final boolean isNew = posting.kind() == Operation.HOLD && !posting.expired();
        begin(Table.HOLD_CHANGES, change).text(change.kind()).id(isNew ? posting.id() : posting.reference()).number(change.pending())
            .flag(posting.endsHold()).numberIf(change.timeoutS() != 0, Integer.toUnsignedLong(change.timeoutS())).order(order)
            .role(role).end();
    }

    /** A declined command can have any bits in its accounts and its amount, or leave them out. */
    private void addDecline(final DeclineEvent decline) {
        final Command command = decline.command().order() == null ? decline.command() : completed(decline);
        stage.rows(Table.DECLINES).begin(command.ledger()).number(decline.sequence()).time(decline.timestamp()).id(decline.id())
            .text(decline.reference()).numberIf(command.code() != 0, command.code())
            .numberIf(command.debitAccountId() > 0, command.debitAccountId())
            .numberIf(command.creditAccountId() > 0, command.creditAccountId()).numberIf(command.amount() >= 0, command.amount())
            .userData(command.userData128(), command.userData64(), command.userData32()).text(name(command.operation(), decline.isEntry()))
            .text(decline.result().text()).numberIf(decline.leg() != 0, decline.leg())
            .numberIf(decline.figures() != null, decline.figures() == null ? 0 : decline.figures().available()).id(command.reference())
            .order(decline.order()).end();
    }

    /** A call takes its ledger, its code and its first parties from its order. */
    private static Command completed(final DeclineEvent decline) {
        final OrderRecord order = decline.order().record();
        return order == null ? decline.command() : decline.command().toBuilder().ledger(order.ledger()).code(order.code())
            .debitAccountId(order.payer()).creditAccountId(order.payee()).build();
    }

    private Rows begin(final Table table, final Movement movement) {
        return begin(table, movement, movement.posting().amount());
    }

    private Rows begin(final Table table, final Movement movement, final long amount) {
        return begin(table, movement, amount, movement.posting().debit(), movement.posting().credit());
    }

    private Rows begin(final Table table, final Movement movement, final long amount, final Balances debit, final Balances credit) {
        final Posting posting = movement.posting();
        return stage.rows(table).begin(posting.ledger()).number(posting.sequence()).time(posting.timestamp())
            .id(posting.paymentId()).text(movement.reference()).number(posting.code()).number(debit.accountId())
            .number(credit.accountId()).number(amount)
            .userData(posting.userData128(), posting.userData64(), posting.userData32());
    }

    private static String name(final Operation operation, final boolean isEntry) {
        return isEntry && Payment.isLeg(operation) ? "entry" : operation.text();
    }
}

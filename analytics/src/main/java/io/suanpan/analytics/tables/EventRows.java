package io.suanpan.analytics.tables;

import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.backoffice.events.DeclineEvent;
import io.suanpan.backoffice.events.ExpiryEvent;
import io.suanpan.backoffice.events.PaymentEvent;
import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.ledger.books.Posting;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Turns payments, expiries and declines into rows. */
final class EventRows {
    private final Stage stage;

    EventRows(final Stage stage) {
        this.stage = stage;
    }

    void add(final BookEvent event) throws SQLException {
        if (event instanceof PaymentEvent payment) {
            addPayment(payment);
        } else if (event instanceof ExpiryEvent expiry) {
            addHoldChange(expiry.movement());
        } else if (event instanceof DeclineEvent decline) {
            addDecline(decline);
        }
    }

    private void addPayment(final PaymentEvent payment) throws SQLException {
        final List<Movement> made = payment.legs();
        final boolean isBackwards = !made.get(0).posting().id().equals(payment.id());
        final List<Movement> posted = new ArrayList<>(made.size());
        for (int i = 0; i < made.size(); i++) {
            final Movement leg = made.get(i);
            final Posting posting = leg.posting();
            if (postsMoney(leg)) {
                posted.add(isBackwards ? 0 : posted.size(), leg);
                begin(Table.POSTINGS, leg).text(leg.kind()).id(posting.id()).number(isBackwards ? made.size() - i : i + 1)
                    .id(posting.reference()).numberIf(posting.key() != 0, posting.key()).end();
            }
            if (!postsMoney(leg) || posting.kind() == Operation.CAPTURE) {
                addHoldChange(leg);
            }
        }
        if (!posted.isEmpty()) {
            addSummary(payment.operation(), payment.isEntry(), posted);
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

    /** The fees are the later legs that the receiver of the first one pays, or gets back. */
    private void addSummary(final Operation operation, final boolean isEntry, final List<Movement> legs) throws SQLException {
        final Posting first = legs.get(0).posting();
        final boolean isBack = first.kind() == Operation.REFUND || first.kind() == Operation.REVERSE;
        long fees = 0;
        for (int i = 1; i < legs.size(); i++) {
            final Posting leg = legs.get(i).posting();
            final boolean isFee = isBack ? leg.credit().accountId() == first.debit().accountId()
                : leg.debit().accountId() == first.credit().accountId();
            fees += isFee ? leg.amount() : 0;
        }
        final Rows row = begin(isBack ? Table.REFUNDS : Table.PAYMENTS, legs.get(0))
            .text(isBack ? first.kind().text() : name(operation, isEntry))
            .number(fees).number(legs.size()).id(first.reference());
        if (!isBack) {
            row.text(first.rule()).numberIf(first.ruleVersion() != 0, first.ruleVersion());
        }
        row.end();
    }

    private void addHoldChange(final Movement change) throws SQLException {
        final Posting posting = change.posting();
        final boolean isNew = posting.kind() == Operation.HOLD && !posting.expired();
        begin(Table.HOLD_CHANGES, change).text(change.kind()).id(isNew ? posting.id() : posting.reference()).number(change.pending())
            .flag(posting.endsHold()).numberIf(change.timeoutS() != 0, Integer.toUnsignedLong(change.timeoutS())).end();
    }

    /** A declined command can have any bits in its accounts and its amount, or leave them out. */
    private void addDecline(final DeclineEvent decline) throws SQLException {
        final Command command = decline.command();
        stage.rows(Table.DECLINES).begin().unsigned(command.ledger()).number(decline.sequence()).time(decline.timestamp()).id(command.id())
            .text(command.merchantReference()).numberIf(command.code() != 0, command.code())
            .numberIf(command.debitAccountId() > 0, command.debitAccountId())
            .numberIf(command.creditAccountId() > 0, command.creditAccountId()).numberIf(command.amount() >= 0, command.amount())
            .userData(command.userData128(), command.userData64(), command.userData32()).text(name(command.operation(), decline.isEntry()))
            .text(decline.result().text()).numberIf(decline.leg() != 0, decline.leg())
            .numberIf(decline.figures() != null, decline.figures() == null ? 0 : decline.figures().available()).id(command.reference())
            .end();
    }

    private Rows begin(final Table table, final Movement movement) throws SQLException {
        final Posting posting = movement.posting();
        return stage.rows(table).begin().unsigned(posting.ledger()).number(posting.sequence()).time(posting.timestamp())
            .id(posting.paymentId()).text(movement.reference()).number(posting.code()).number(posting.debit().accountId())
            .number(posting.credit().accountId()).number(posting.amount())
            .userData(posting.userData128(), posting.userData64(), posting.userData32());
    }

    private static String name(final Operation operation, final boolean isEntry) {
        return isEntry && Payment.isLeg(operation) ? "entry" : operation.text();
    }
}

package io.suanpan.analytics.tables;

import io.suanpan.backoffice.events.PaymentEvent;
import io.suanpan.backoffice.postings.Movement;
import io.suanpan.backoffice.settle.stored.Notes;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.engine.ledger.orders.OrderView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Roles of the postings in one chain of payments, and the fees of each merchant in it. Reusable. */
final class ChainSales {
    /** Sale that bears a merchant's next fees: its first one in its last payment. */
    private Map<Long, Leg> bearers = new HashMap<>(2);

    /** Posting of a payment. Its fees are final at the end of the chain. */
    static final class Leg {
        final Movement movement;
        final Posting posting;
        /** Null = a command with an id has made this refund, reversal or change of a hold. */
        Role role;
        /** Whether it is the first sale of its payment, merchant and code. Only that has fees. */
        boolean hasFees;
        long fees;

        private Leg(final Movement movement) {
            this.movement = movement;
            posting = movement.posting();
        }

        long debit() {
            return posting.debit().accountId();
        }

        long credit() {
            return posting.credit().accountId();
        }
    }

    /** Adds the next payment of the chain, and returns its legs. */
    List<Leg> add(final PaymentEvent payment) {
        final List<Movement> made = payment.legs();
        final List<Leg> legs = new ArrayList<>(made.size());
        final List<Leg> paid = new ArrayList<>(made.size());
        for (int i = 0; i < made.size(); i++) {
            final Leg leg = new Leg(made.get(i));
            legs.add(leg);
            if (payment.isCall()) {
                leg.role = Role.ofCall(leg.posting, payment.order());
            } else if (made.size() == 1 && Notes.isNote(leg.posting)) {
                leg.role = Role.NOTE;
            }
            if (leg.role != Role.NOTE && (leg.posting.kind() == Operation.TRANSFER || leg.posting.kind() == Operation.CAPTURE)) {
                paid.add(leg);
            }
        }
        if (!payment.isCall() && !paid.isEmpty()) {
            giveRoles(paid, payment.order());
        }
        if (paid.size() == 1) {
            chargeIfLinkedFee(paid.get(0));
        }
        addSales(paid);
        if (payment.operation() == Operation.CAPTURE_ORDER) {
            legs.stream().filter(leg -> leg.posting.kind() == Operation.REFUND && leg.role == Role.FEE && bearers.containsKey(leg.credit()))
                .forEach(leg -> bearers.get(leg.credit()).fees -= leg.posting.amount());
        }
        return legs;
    }

    /** Begins another chain. */
    void clear() {
        bearers = new HashMap<>(2);
    }

    /** First of some legs that passes a test; null = none. A payment has too few legs for a table. */
    private static Leg first(final List<Leg> legs, final Predicate<Leg> test) {
        for (int i = 0; i < legs.size(); i++) {
            if (test.test(legs.get(i))) {
                return legs.get(i);
            }
        }
        return null;
    }

    /** Without a {@link PostingRole}, the legs are read as the ledger reads an entry: one is no sale if another credits its payer. */
    private static void giveRoles(final List<Leg> legs, final OrderView order) {
        final boolean isFirstTheSale = PostingRole.ofCommand(legs.get(0).posting.ruleVersion() != 0) == PostingRole.SALE;
        boolean hasSale = false;
        for (final Leg leg : legs) {
            if (!isFirstTheSale && first(legs, other -> other.credit() == leg.debit()) == null) {
                leg.role = Role.SALE;
                hasSale = true;
            }
        }
        if (!hasSale) {
            legs.get(0).role = Role.SALE;
        }
        for (final Leg leg : legs) {
            if (leg.role == null) {
                final boolean isFee = (order != null && order.record().ledger() == leg.posting.ledger())
                    ? order.fees().contains(leg.posting.id())
                    : first(legs, sale -> sale.role == Role.SALE && (sale.debit() == leg.debit() || sale.credit() == leg.debit())) != null;
                leg.role = isFee ? Role.FEE : Role.FEE_SHARE;
            }
        }
    }

    /** A linked transfer also stays a sale of its receiver: only the codes tell a fee from a purchase after a top-up. */
    private void chargeIfLinkedFee(final Leg transfer) {
        final Leg sale = bearers.get(transfer.debit());
        if (sale != null && sale.posting.code() != transfer.posting.code() && transfer.posting.amount() < sale.posting.amount()) {
            sale.fees += transfer.posting.amount();
        }
    }

    private void addSales(final List<Leg> legs) {
        for (final Leg leg : legs) {
            if (leg.role == Role.SALE) {
                leg.hasFees = first(legs,
                    sale -> sale.hasFees && sale.credit() == leg.credit() && sale.posting.code() == leg.posting.code()) == null;
                bearers.put(leg.credit(), firstSale(legs, leg.credit()));
            } else if (leg.role == Role.FEE) {
                final Leg sale = firstSale(legs, leg.debit());
                if (sale != null) {
                    sale.fees += leg.posting.amount();
                }
            }
        }
    }

    private static Leg firstSale(final List<Leg> legs, final long merchant) {
        return first(legs, sale -> sale.role == Role.SALE && sale.credit() == merchant);
    }
}

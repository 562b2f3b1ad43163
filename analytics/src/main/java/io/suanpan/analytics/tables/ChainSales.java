package io.suanpan.analytics.tables;

import io.suanpan.backoffice.events.PaymentEvent;
import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.OrderView;
import io.suanpan.engine.ledger.books.Posting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Roles of the postings in one chain of payments, and the fees of each merchant in it. */
final class ChainSales {
    private final Map<Id128, Role> roles = new HashMap<>();
    /** Fees, by the first sale of each payment, merchant and code. */
    private final Map<Id128, Long> fees = new HashMap<>();
    /** Sale that bears a merchant's next fees: its first one in its last payment. */
    private final Map<Long, Posting> bearers = new HashMap<>();

    ChainSales(final List<PaymentEvent> chain) {
        chain.forEach(this::add);
    }

    /** Null = a command with an id has made this refund, reversal or change of a hold. */
    Role role(final Posting posting) {
        return roles.get(posting.id());
    }

    /** Null = the posting is not the first sale of its payment, merchant and code. */
    Long fees(final Posting posting) {
        return fees.get(posting.id());
    }

    private void add(final PaymentEvent payment) {
        final List<Posting> paid = new ArrayList<>();
        for (final Movement leg : payment.legs()) {
            if (payment.isCall()) {
                roles.put(leg.posting().id(), Role.ofCall(leg.posting(), payment.order()));
            }
            if (leg.posting().kind() == Operation.TRANSFER || leg.posting().kind() == Operation.CAPTURE) {
                paid.add(leg.posting());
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
            payment.legs().stream().map(Movement::posting).filter(leg -> leg.kind() == Operation.REFUND && role(leg) == Role.FEE)
                .filter(leg -> bearers.containsKey(leg.credit().accountId()))
                .forEach(leg -> fees.merge(bearers.get(leg.credit().accountId()).id(), -leg.amount(), Long::sum));
        }
    }

    /** As the ledger reads an entry: a leg is no sale if another one credits its debit account. */
    private void giveRoles(final List<Posting> legs, final OrderView order) {
        final Set<Long> credited = new HashSet<>();
        legs.forEach(leg -> credited.add(leg.credit().accountId()));
        final List<Posting> sales = new ArrayList<>(legs);
        sales.removeIf(leg -> legs.get(0).ruleVersion() != 0 || credited.contains(leg.debit().accountId()));
        final Set<Long> parties = new HashSet<>();
        for (final Posting sale : sales.isEmpty() ? legs.subList(0, 1) : sales) {
            roles.put(sale.id(), Role.SALE);
            parties.add(sale.debit().accountId());
            parties.add(sale.credit().accountId());
        }
        for (final Posting leg : legs) {
            final boolean isFee = (order != null && order.record().ledger() == leg.ledger()) ? order.fees().contains(leg.id())
                : parties.contains(leg.debit().accountId());
            roles.putIfAbsent(leg.id(), isFee ? Role.FEE : Role.FEE_SHARE);
        }
    }

    /** A linked transfer also stays a sale of its receiver: only the codes tell a fee from a purchase after a top-up. */
    private void chargeIfLinkedFee(final Posting transfer) {
        final Posting sale = bearers.get(transfer.debit().accountId());
        if (sale != null && sale.code() != transfer.code() && transfer.amount() < sale.amount()) {
            fees.merge(sale.id(), transfer.amount(), Long::sum);
        }
    }

    private void addSales(final List<Posting> legs) {
        final Map<Long, Posting> firsts = new HashMap<>();
        final Set<List<Long>> counted = new HashSet<>();
        for (final Posting leg : legs) {
            if (role(leg) == Role.SALE && counted.add(List.of(leg.credit().accountId(), (long) leg.code()))) {
                firsts.putIfAbsent(leg.credit().accountId(), leg);
                fees.put(leg.id(), 0L);
            }
        }
        for (final Posting leg : legs) {
            if (role(leg) == Role.FEE && firsts.containsKey(leg.debit().accountId())) {
                fees.merge(firsts.get(leg.debit().accountId()).id(), leg.amount(), Long::sum);
            }
        }
        bearers.putAll(firsts);
    }
}

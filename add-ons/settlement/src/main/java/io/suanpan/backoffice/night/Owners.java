package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.ChannelStep;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.confirm.Origins;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.OrderSteps;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.Reason;
import io.suanpan.client.Rule;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.OrderName;
import io.suanpan.input.bill.Kind;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the accounts that have the money of an item, and divides its amount among them. */
record Owners(Books books, BillOrders orders, long channel) {
    /** Steps that move money of a sale back, or undo that. */
    private static final Set<OrderEvent.Kind> RETURNS = EnumSet.of(OrderEvent.Kind.REFUND, OrderEvent.Kind.CANCELLATION,
        OrderEvent.Kind.REFUND_FAILED, OrderEvent.Kind.DISPUTE, OrderEvent.Kind.CAPTURE_FAILED, OrderEvent.Kind.REVERSAL,
        OrderEvent.Kind.DISPUTE_WON, OrderEvent.Kind.DISPUTE_LOST);

    /**
     * Parts of the accounts in an amount.
     *
     * @param posting   id of the posting that has brought the money
     * @param date      its book date
     * @param charged   parts that a decision moves
     * @param withheld  most that each account can lose, however the item is booked
     * @param order     null = the money is of no order
     * @param isGuess   true if the postings do not tell who has how much. No decision may then move these parts
     */
    record Shares(UUID posting, LocalDate date, Map<Long, Long> charged, Map<Long, Long> withheld, BillOrders.Found order,
        boolean isGuess) {
        /** Returns true if an item takes all that its order has captured. */
        boolean isWholeSale(final OpenItem item) {
            if (item.isUndoneSale()) {
                return order == null || -item.owed() == order.order().net() + order.order().fee();
            }
            return item.hasOurSale() && -item.owed() == item.ourAmount() && (order == null || order.sales().count() <= 1);
        }
    }

    /**
     * Divides an amount of an item; null = nothing tells whose money it is.
     *
     * @param unconfirmed postings of its order that no bill has. A row takes back only what a row has paid
     */
    Shares of(final OpenItem item, final long amount, final Set<UUID> unconfirmed) {
        if (item.posting() != null) {
            return ofPosting(item, Corrections.uuid(item.posting()), amount);
        }
        if (!item.kind().isOfOrder() && (item.kind() != Kind.OTHER || item.parts().order().isEmpty())) {
            return null;
        }
        final BillOrders.Found found = orders.only(item);
        if (found != null) {
            return mayBeOfUnbookedCapture(item, found) ? null : ofRow(item, found, amount, unconfirmed);
        }
        if (item.isNamed()) {
            return null;
        }
        final List<Transfer> named = orders.payments(item.parts(), item.saleNo());
        final List<Transfer> payments = named.isEmpty() && (item.isUndoneSale() || item.failedRefund() > 0)
            ? orders.keyed().find(item.key()).stream().filter(each -> (each.debitAccountId() == channel) == item.isUndoneSale()).toList()
            : named;
        if (payments.stream().map(this::other).distinct().count() != 1) {
            return null;
        }
        final Transfer sale = payments.getFirst();
        final List<Transfer> legs = Stream.concat(books.legs(sale.id()).stream(), payments.stream())
            .collect(Collectors.toMap(Transfer::id, leg -> leg, (leg, _) -> leg, LinkedHashMap::new)).values().stream().toList();
        final List<Transfer> all = Origins.follow(books, legs);
        if (item.isUndoneSale()) {
            return divide(item, amount, sale, legs.stream().filter(this::isOfChannel).toList(), all, null);
        }
        final Map<Long, Long> charged = Map.of(other(sale), amount);
        final Map<Long, Long> withheld = new LinkedHashMap<>(charged);
        Weights.ofAll(all, Set.of(channel), Set.of())
            .forEach((account, got) -> withheld.putIfAbsent(account, Weights.part(Math.min(amount, sale.amount()), got, sale.amount())));
        return new Shares(sale.id(), date(sale.bookDate()), charged, withheld, null, false);
    }

    /** A row with the number of a cart's authorization can be about a seller whose capture the books still lack. */
    private boolean mayBeOfUnbookedCapture(final OpenItem item, final BillOrders.Found found) {
        return item.isNamed() && found.order().payees().size() > 1 && found.order().reserved() > 0
            && orders.numbers().capture(item) == null;
    }

    /** The same for money out whose order another channel has paid. */
    Shares ofOtherChannel(final OpenItem item, final long amount) {
        if (item.posting() != null || item.isNamed() || item.kind() == Kind.PAYMENT || item.kind().isSummed()) {
            return null;
        }
        final List<Shares> all = orders.otherPayers(item.saleNo()).stream()
            .map(payer -> new Owners(books, orders.paidBy(payer), payer).of(item, amount, Set.of())).filter(Objects::nonNull).toList();
        return all.stream().map(Shares::posting).distinct().count() == 1 ? all.getFirst() : null;
    }

    /** First postings of the captures whose money a row can have moved. No later step moves an item to another seller. */
    List<UUID> captures(final OpenItem item, final BillOrders.Found found, final Set<UUID> unconfirmed) {
        final UUID named = orders.numbers().capture(item);
        if (named != null) {
            return List.of(named);
        }
        final List<OrderEvent> all = prefer(found.sales().toList(), orders.numbers().mayHave(item.billedSale()));
        if (all.isEmpty() && books.record(found.order().id()).step() == OrderEvent.Kind.PAYMENT && found.order().captured() > 0) {
            return List.of(found.order().id()); // a long timeline lacks the payment
        }
        if (all.size() <= 1) {
            return ids(all);
        }
        final List<OrderEvent> confirmed = prefer(prefer(all, step -> !date(step.bookDate()).isAfter(item.changed())),
            step -> books.legs(step.id()).stream().map(Transfer::id).noneMatch(unconfirmed::contains));
        return ids(item.isUndoneSale() ? prefer(confirmed, step -> moved(books.legs(step.id())) == -item.owed()) : confirmed);
    }

    /** Amounts that some steps have given the payees, before fees. */
    Map<Long, Long> gross(final BillOrders.Found found, final List<UUID> steps) {
        return Weights.ofPayees(legs(steps), found.order().payers().keySet(), found.order().payees().keySet());
    }

    /** Amounts that the steps of an order have left each account. Money in counts only before a date. */
    Map<Long, Long> holdings(final BillOrders.Found found, final LocalDate end) {
        final Map<Long, Long> held = new LinkedHashMap<>();
        Stream.concat(found.sales(), returns(found))
            .forEach(step -> Weights.ofAll(books.legs(step.id()), found.order().payers().keySet(), Set.of())
                .forEach(
                    (account, moved) -> held.merge(account, date(step.bookDate()).isBefore(end) ? moved : Math.min(0, moved), Long::sum)));
        return held;
    }

    /** Each account has the part that the posting and its chain have given it, or taken from it. */
    private Shares ofPosting(final OpenItem item, final UUID id, final long amount) {
        final Transfer own = books.read(Transfer.readAllNamed(List.of(id))).getFirst();
        if (own.result() != Reason.OK) {
            return null;
        }
        final OrderName name = OrderSteps.orders(books, List.of(own)).get(id);
        final BillOrders.Found found = name == null ? null
            : orders.withUnpaid().read(name.scope().isEmpty() ? null : name.scope(), name.number());
        final UUID first = found == null ? id : found.order().timeline().stream()
            .filter(step -> step.kind() == own.step() && OrderSteps.hasMade(step, own)).map(OrderEvent::id).findAny().orElse(id);
        final List<Transfer> legs = own.kind().equals("hold") ? List.of() : legsOf(item, own, first);
        if (legs == null) {
            return null;
        }
        final boolean isAlone = Math.abs(moved(legs)) > item.ourAmount() && own.amount() == item.ourAmount();
        final List<Transfer> ours = isAlone ? List.of(own) : legs.stream().filter(this::isOfChannel).toList();
        final List<Transfer> read = isAlone ? ours : legs;
        // The legs of an order are all that its command has passed on, and it cannot be in a chain.
        return divide(item, amount, own, ours, isSale(item, own) && (found == null || isAlone) ? Origins.follow(books, read) : read, found);
    }

    /**
     * Divides an amount as some postings have done. If they have mixed it with other money and passed some on, the payees alone would pay
     * for what the receivers keep.
     *
     * @param ours postings of the item on the channel's account
     * @param all  these, and all that have passed their money on or were mixed with it
     */
    private Shares divide(final OpenItem item, final long amount, final Transfer own, final List<Transfer> ours, final List<Transfer> all,
        final BillOrders.Found found) {
        final Map<Long, Long> net = Weights.positive(Weights.ofAll(all, Set.of(channel), Set.of(other(own))));
        final Map<Long, Long> gross = Weights.positive(Weights.ofAll(ours, Set.of(channel), Set.of(other(own))));
        final boolean isMixed = moved(all) != moved(ours)
            || (found != null ? found.order().payers().size() > 1 : net.values().stream().anyMatch(part -> part < 0));
        final Map<Long, Long> parts = Weights.divide(amount,
            Weights.sum(gross) == 0 ? Map.of(other(own), 1L) : isMixed || item.kind().isDispute() ? gross : net);
        return new Shares(own.id(), date(own.bookDate()), parts, isSale(item, own) && isMixed ? Weights.mostHeld(all, parts) : parts, found,
            isMixed && !item.kind().isDispute() && Weights.passesOn(all));
    }

    private boolean isSale(final OpenItem item, final Transfer posting) {
        return posting.debitAccountId() == channel && !item.kind().isDispute();
    }

    /** Postings that make up our side of an item; null = not all are found. With {@code add-legs}, several commands have made them. */
    private List<Transfer> legsOf(final OpenItem item, final Transfer own, final UUID first) {
        final List<Transfer> ofCommand = books.legs(first);
        final List<Transfer> legs = ofCommand.isEmpty() ? List.of(own) : ofCommand;
        if (Math.abs(moved(legs)) >= item.ourAmount() || item.owed() >= 0) {
            return legs;
        }
        final List<Transfer> all = Stream.concat(books.search(item.saleNo()).stream(), orders.keyed().find(item.key()).stream())
            .filter(
                each -> each.result() == Reason.OK && each.debitAccountId() == channel && Objects.equals(each.bookDate(), own.bookDate()))
            .toList();
        return moved(all) >= item.ourAmount() ? all : null;
    }

    /** A row that only the bill has follows the step with its number. Otherwise it takes what the payees have left, as a booking would. */
    private Shares ofRow(final OpenItem item, final BillOrders.Found found, final long amount, final Set<UUID> unconfirmed) {
        final List<UUID> sales = captures(item, found, unconfirmed);
        final List<UUID> undone = item.owed() > 0 ? undoneStep(item, found) : List.of();
        final List<UUID> steps = undone.isEmpty() ? sales : undone;
        final Map<Long, Long> gross = Weights.positive(gross(found, steps));
        if (Weights.sum(gross) == 0) {
            return null;
        }
        final Map<Long, Long> net = Weights.positive(Weights.ofAll(legs(steps), found.order().payers().keySet(), gross.keySet()));
        final Map<Long, Long> left = item.kind() == Kind.PAYMENT || !undone.isEmpty() ? gross : left(found, gross, item.changed());
        final Map<Long, Long> before = Weights.divide(Math.min(amount, Weights.sum(left)), left);
        final Map<Long, Long> gone = new LinkedHashMap<>(gross);
        gone.replaceAll((account, share) -> share - left.get(account));
        Weights.divide(amount - Weights.sum(before), Weights.sum(gone) > 0 ? gone : gross)
            .forEach((account, part) -> before.merge(account, part, Long::sum));
        final Map<Long, Long> after = item.kind() == Kind.PAYMENT ? ofSale(found, before, net) : lessFees(before, gross, net);
        final boolean returnsFees = item.kind() == Kind.PAYMENT || (item.kind() == Kind.REFUND && (!undone.isEmpty() || keepsNoFee(found)));
        final Map<Long, Long> withheld = new LinkedHashMap<>(after);
        if (item.kind() != Kind.PAYMENT || (sales.size() > 1 && gross.size() > 1)) { // the row does not say which seller it concerns
            before.forEach((account, part) -> withheld.put(account, Math.max(part, Math.min(amount, left.get(account)))));
        }
        return new Shares(steps.getFirst(), date(books.record(steps.getFirst()).bookDate()), returnsFees ? after : before, withheld, found,
            false);
    }

    /** A capture has its own fees. If a later one has shared a fee with it, all pay in proportion. */
    private Map<Long, Long> ofSale(final BillOrders.Found found, final Map<Long, Long> parts, final Map<Long, Long> net) {
        final List<UUID> all = ids(found.sales().toList());
        final List<Transfer> legs = found.isCart() ? legs(all) : List.of();
        final int rounding = found.order().timeline().size(); // a unit for each step
        return legs.stream().noneMatch(leg -> leg.kind().equals("refund") && leg.amount() > rounding)
            ? Weights.divide(Weights.sum(parts), net)
            : lessFees(parts, gross(found, all), Weights.ofAll(legs, found.order().payers().keySet(), Set.of()));
    }

    /** The refund or dispute whose money a row gives back; empty = there is no such. */
    private List<UUID> undoneStep(final OpenItem item, final BillOrders.Found found) {
        final ChannelStep own = item.isNamed() && item.kind() != Kind.PAYMENT ? orders.numbers().step(item) : null;
        if (own != null && own.fits(item.kind())) {
            return List.of(own.posting());
        }
        final List<OrderEvent> disputes = found.done(OrderEvent.Kind.DISPUTE).filter(orders.numbers().mayBeAbout(item, found)).toList();
        final List<OrderEvent> steps = switch (item.kind()) {
            case REFUND -> found.refunds(item.orderNo());
            case CHARGEBACK, CHARGEBACK_REVERSAL -> prefer(disputes, step -> step.number().equals(item.lackingNo()));
            default -> List.of();
        };
        return steps.isEmpty() ? List.of() : List.of(steps.getLast().id());
    }

    /** Amounts that the payees had left of some sales at the end of a date, before fees. */
    private Map<Long, Long> left(final BillOrders.Found found, final Map<Long, Long> sold, final LocalDate last) {
        final Map<Long, Long> moved = sold.size() == 1 ? Map.of()
            : gross(found, returns(found).filter(step -> !date(step.bookDate()).isAfter(last)).map(OrderEvent::id).toList());
        final Map<Long, Long> left = new LinkedHashMap<>(sold);
        left.replaceAll((account, share) -> Math.clamp(share + moved.getOrDefault(account, 0L), 0, Math.max(0, share)));
        return left;
    }

    private static Stream<OrderEvent> returns(final BillOrders.Found found) {
        return RETURNS.stream().flatMap(found::done).filter(step -> !step.id().equals(Claim.NONE));
    }

    /** Moves the fees of the payees' parts to their receivers, in proportion. */
    private static Map<Long, Long> lessFees(final Map<Long, Long> parts, final Map<Long, Long> gross, final Map<Long, Long> net) {
        final Map<Long, Long> after = new LinkedHashMap<>(parts);
        after.replaceAll((account, part) -> Weights.part(part, Math.min(gross.get(account), net.getOrDefault(account, 0L)),
            gross.get(account)));
        final Map<Long, Long> receivers = new LinkedHashMap<>(net);
        receivers.replaceAll((account, part) -> Math.max(0, part - gross.getOrDefault(account, 0L)));
        Weights.divide(Weights.sum(parts) - Weights.sum(after), receivers).forEach((account, fee) -> after.merge(account, fee, Long::sum));
        return after;
    }

    private boolean keepsNoFee(final BillOrders.Found found) {
        final Rule rule = found.order().rule() == null ? null : books.read(Rule.read(found.order().rule(), found.order().ruleVersion()));
        return rule != null && rule.fees().stream().noneMatch(Fee::isKept);
    }

    private List<Transfer> legs(final List<UUID> steps) {
        return steps.stream().flatMap(step -> books.legs(step).stream()).toList();
    }

    private static List<UUID> ids(final List<OrderEvent> steps) {
        return steps.stream().map(OrderEvent::id).toList();
    }

    /** Amount by which some postings have raised what the channel owes. */
    private long moved(final List<Transfer> legs) {
        return -Weights.ofAll(legs, Set.of(), Set.of()).getOrDefault(channel, 0L);
    }

    private boolean isOfChannel(final Transfer posting) {
        return posting.debitAccountId() == channel || posting.creditAccountId() == channel;
    }

    private long other(final Transfer posting) {
        return posting.debitAccountId() == channel ? posting.creditAccountId() : posting.debitAccountId();
    }

    private static List<OrderEvent> prefer(final List<OrderEvent> steps, final Predicate<OrderEvent> isBetter) {
        final List<OrderEvent> better = steps.stream().filter(isBetter).toList();
        return better.isEmpty() ? steps : better;
    }

    private static LocalDate date(final LocalDate bookDate) {
        return Objects.requireNonNullElse(bookDate, LocalDate.EPOCH);
    }
}

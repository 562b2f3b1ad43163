package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.ChannelNumbers;
import io.suanpan.backoffice.reconcile.ChannelStep;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.OrderSteps;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.input.bill.Kind;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Numbers that a channel has given to our payments and steps. Any thread.
 *
 * @param areCompared true if the channel's bills have none of our numbers, so that their rows match by these
 */
record BookedNumbers(Books books, long channel, boolean areCompared) implements ChannelNumbers.Source {
    private static final int NUMBERS_A_READ = 500;

    BookedNumbers(final Books books, final Channel channel) {
        this(books, channel.account(),
            channel.keys().comparesReferences() && channel.format().bill(channel.money().currency()).lacksOurNumbers());
    }

    @Override
    public Map<String, ChannelStep> find(final Set<String> numbers) {
        final Map<String, ChannelStep> steps = new HashMap<>();
        numbers.stream().filter(number -> areCompared && OrderFrames.isChannelNumber(number)).gather(Gatherers.windowFixed(NUMBERS_A_READ))
            .forEach(some -> addSteps(some, steps));
        return steps;
    }

    @Override
    public Set<Long> sellers(final ChannelStep step) {
        return books.legs(step.posting()).stream().filter(leg -> leg.debitAccountId() == channel || leg.creditAccountId() == channel)
            .map(leg -> leg.debitAccountId() == channel ? leg.creditAccountId() : leg.debitAccountId()).collect(Collectors.toSet());
    }

    /** Step that has a number of a row; null = there is none, or the rows do not match by such numbers. */
    ChannelStep find(final String number) {
        return find(Set.of(number)).get(number);
    }

    /** First posting of the capture that a row names as its sale; null = it names none. */
    UUID capture(final OpenItem item) {
        final ChannelStep sale = item.isNamed() ? find(item.billedSale()) : null;
        return sale != null && sale.type() == ChannelStep.Type.SALE ? sale.posting() : null;
    }

    /** Step that the books have for a row, or that contradicts it; null = there is none. Some rows only repeat the number of their sale. */
    ChannelStep step(final OpenItem item) {
        final ChannelStep step = find(item.channelNo());
        return step != null && (step.fits(item.kind()) || hasOwnNumber(item)) ? step : null;
    }

    /** Test for the sales, refunds and disputes that a row can be about. In a cart, a dispute without a number can be another seller's. */
    Predicate<OrderEvent> mayBeAbout(final OpenItem item, final BillOrders.Found found) {
        final ChannelStep step = step(item);
        if (step != null && step.posting() != null) {
            return event -> event.id().equals(step.posting());
        }
        return item.isNamed() && item.kind().isDispute() && found.order().payees().size() > 1 ? _ -> false : mayHave(item.channelNo());
    }

    /**
     * Returns true if the run may book a new refund or chargeback for a row. Only the gateway knows whether a refund's row undoes a sale,
     * which seller of a cart is meant, and whether a dispute without a number is that of the row.
     */
    boolean isCertain(final OpenItem item, final BillOrders.Found found) {
        if (!item.isNamed()) {
            return !areCompared || (item.kind().isDispute() && !found.isCart());
        }
        return item.kind().isDispute() && hasOwnNumber(item) && (found.order().payees().size() == 1 || capture(item) != null)
            && found.done(OrderEvent.Kind.DISPUTE).allMatch(dispute -> dispute.channel() == channel);
    }

    /** Test for the steps that have a number of a row, or none yet. */
    Predicate<OrderEvent> mayHave(final String number) {
        return event -> !areCompared || event.channel() != channel || event.channelNumber().equals(number);
    }

    /**
     * Gives a new step the number of its row, so that the gateway's notice is not booked again. A number that can be that of the
     * sale must stay free for the sale and its other rows.
     */
    OrderCommand label(final OrderCommand call, final OpenItem item, final BillOrders.Found found) {
        final boolean isOwn = item.kind() == Kind.PAYMENT ? found.order().captured() == 0
            : hasOwnNumber(item) && (areCompared || found.sales().anyMatch(sale -> sale.channel() == channel));
        final boolean isFree = isOwn && OrderFrames.isChannelNumber(item.channelNo())
            && orders(List.of(item.channelNo())).stream().allMatch(Objects::isNull) && areInRules();
        return isFree ? call.channel(channel, item.channelNo()) : call;
    }

    /** A node with older rules refuses any call with such a number as malformed. */
    private boolean areInRules() {
        try {
            books.read(OrderCommand.refund("trial", "trial").channel(channel, "trial").dryRun());
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static boolean hasOwnNumber(final OpenItem item) {
        return !item.channelNo().equals(item.billedSale());
    }

    private void addSteps(final List<String> numbers, final Map<String, ChannelStep> steps) {
        final List<OrderName> orders = orders(numbers);
        final List<Integer> found = IntStream.range(0, orders.size()).filter(i -> orders.get(i) != null).boxed().toList();
        if (found.isEmpty()) {
            return;
        }
        final List<UUID> ids = books.read(io.suanpan.client.OrderName.findPostings(channel, found.stream().map(numbers::get).toList()));
        final List<UUID> ofSteps = ids.stream().filter(Objects::nonNull).toList();
        final Map<UUID, Transfer> postings = ofSteps.isEmpty() ? Map.of() : books.read(Transfer.readAllNamed(ofSteps)).stream()
            .filter(posting -> posting.result() == Reason.OK).collect(Collectors.toMap(Transfer::id, posting -> posting));
        final Iterator<OrderRecord> attempted = books.orders(IntStream.range(0, found.size()).filter(i -> ids.get(i) == null)
            .mapToObj(i -> orders.get(found.get(i))).toList()).iterator();
        for (int i = 0; i < found.size(); i++) {
            final OrderName order = orders.get(found.get(i));
            final String number = numbers.get(found.get(i));
            steps.put(number, ids.get(i) == null ? new ChannelStep(order, typeOfAttempt(attempted.next(), number), order.number(), null, 0)
                : ofPosting(order, ids.get(i), postings.get(ids.get(i))));
        }
    }

    /** A row confirms only a payment that has its number. The order is null if the node has forgotten it. */
    private ChannelStep.Type typeOfAttempt(final OrderRecord order, final String number) {
        if (order == null) {
            return ChannelStep.Type.OTHER;
        }
        final OrderEvent last = order.timeline().stream().filter(event -> event.result() == Reason.OK
            && (event.kind() == OrderEvent.Kind.PAYMENT || event.kind() == OrderEvent.Kind.AUTHORIZATION)).reduce((_, later) -> later)
            .orElse(null);
        if (last == null ? order.attempt() > 1 : !number.equals(last.channelNumber())) { // a long timeline lacks its first events
            return ChannelStep.Type.OTHER;
        }
        final OrderEvent.Kind kind = last == null ? books.record(order.id()).step() : last.kind();
        return kind == OrderEvent.Kind.PAYMENT ? ChannelStep.Type.SALE : ChannelStep.Type.ORDER;
    }

    /** The posting is null if the node has forgotten it. */
    private ChannelStep ofPosting(final OrderName order, final UUID id, final Transfer posting) {
        final String number = posting == null || posting.step() == null ? "" : switch (posting.step()) {
            case REFUND -> Objects.toString(posting.reference(), "");
            case DISPUTE -> OrderSteps.disputeNumber(books, posting, order);
            default -> order.number();
        };
        if (number.isEmpty()) {
            return new ChannelStep(order, ChannelStep.Type.OTHER, number, id, 0);
        }
        return new ChannelStep(order, switch (posting.step()) {
            case CAPTURE -> ChannelStep.Type.SALE;
            case REFUND, CANCELLATION -> ChannelStep.Type.REFUND;
            case REVERSAL -> ChannelStep.Type.REVERSAL;
            case DISPUTE -> ChannelStep.Type.DISPUTE;
            default -> ChannelStep.Type.OTHER;
        }, number, id, ChannelRows.call(books, posting));
    }

    /** Order of each number, or null. Empty = the node is too old for such numbers. */
    private List<OrderName> orders(final List<String> numbers) {
        try {
            return books.read(io.suanpan.client.OrderName.findAll(channel, numbers)).stream()
                .map(name -> name == null ? null : new OrderName(Objects.toString(name.scope(), ""), name.number())).toList();
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }
}

package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.ChannelNumbers;
import io.suanpan.backoffice.reconcile.ChannelStep;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.OrderSteps;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.wire.OrderFrames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Numbers that a channel has given to our payments and steps. Any thread. */
final class BookedNumbers implements ChannelNumbers.Source {
    private static final int NUMBERS_A_READ = 500;

    private final Books books;
    private final long channel;
    private final boolean areCompared;

    BookedNumbers(final Books books, final Channel channel) {
        this.books = books;
        this.channel = channel.account();
        areCompared = channel.keys().comparesReferences() && channel.format().bill(channel.money().currency()).lacksOurNumbers();
    }

    /** Returns true if the channel's bills have none of our numbers, so that their rows match by these. */
    boolean areCompared() {
        return areCompared;
    }

    @Override
    public Map<String, ChannelStep> find(final Set<String> numbers) {
        final Map<String, ChannelStep> steps = new HashMap<>();
        numbers.stream().filter(number -> areCompared && OrderFrames.isChannelNumber(number)).gather(Gatherers.windowFixed(NUMBERS_A_READ))
            .forEach(some -> addSteps(some, steps));
        return steps;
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

    /** Test for the sales, refunds and disputes that a row can be about. */
    Predicate<OrderEvent> mayBeAbout(final OpenItem item) {
        final ChannelStep step = step(item);
        if (step != null && step.posting() != null) {
            return event -> event.id().equals(step.posting());
        }
        return event -> !areCompared || event.channel() != channel || event.channelNumber().equals(item.channelNo());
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
        for (int i = 0; i < found.size(); i++) {
            final OrderName order = orders.get(found.get(i));
            steps.put(numbers.get(found.get(i)), ids.get(i) == null ? new ChannelStep(order, ChannelStep.Type.SALE, order.number(), null, 0)
                : ofPosting(order, ids.get(i), postings.get(ids.get(i))));
        }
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
        }, number, id, posting.sequence());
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

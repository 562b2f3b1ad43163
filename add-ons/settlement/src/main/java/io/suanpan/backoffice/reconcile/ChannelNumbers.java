package io.suanpan.backoffice.reconcile;

import io.suanpan.engine.command.OrderName;
import io.suanpan.input.bill.KeyParts;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates the rows of a bill that has only the channel's numbers. A row whose own number the books know becomes a row of that one
 * {@linkplain Row.StepKey step}. If they know only the number of its sale, it gets that order and keeps its own number. Any other row stays
 * as it is. For one book date.
 */
public final class ChannelNumbers {
    private static final int BATCH = 2_048;
    /** Further items keep their numbers until the next date. */
    private static final int MOST_CHANGED = 200_000;
    /** Of 10 million keys, the filter mistakes about one in a hundred. Such a row is translated as an item of the next date. */
    private static final int FILTER_BITS = 21;

    private final Source books;
    /** Earlier items that have changed, by their ids. */
    private final Map<Object, OpenItem> changed = new HashMap<>();
    /** Bloom filter of the keys of our postings. A gateway that uses the channel's numbers as its own so needs few lookups. */
    private final AtomicLongArray ours = new AtomicLongArray(1 << FILTER_BITS);
    private volatile boolean hasFoundSale;

    /** Numbers of one channel in the books. */
    public interface Source {
        /** Steps of those numbers that the books know. Any thread. */
        Map<String, ChannelStep> find(Set<String> numbers);

        /** Accounts between which and the channel a step with a posting has moved money. Any thread. */
        Set<Long> sellers(ChannelStep step);
    }

    public ChannelNumbers(final Source books) {
        this.books = books;
    }

    /** Translates the items that only a bill has, as far as the books know their numbers by now. Each keeps its id and its dates. */
    public static List<OpenItem> translate(final Source books, final List<OpenItem> items) {
        final Map<String, ChannelStep> steps = find(books,
            items.stream().filter(ChannelNumbers::isLoneRow).map(item -> item.match().theirs()));
        return items.stream().map(item -> isLoneRow(item) ? item.withRow(translate(books, item.match().theirs(), steps)) : item).toList();
    }

    /** Reads the items that were open before the date, and passes them on translated. */
    public void readEarlier(final CarryOver.Source earlier, final Consumer<OpenItem> reader) throws IOException {
        for (OpenItem next = earlier.next(); next != null;) {
            final List<OpenItem> some = new ArrayList<>();
            for (; next != null && some.size() < BATCH; next = earlier.next()) {
                some.add(next);
            }
            final List<OpenItem> translated = changed.size() < MOST_CHANGED ? translate(books, some) : some;
            for (int i = 0; i < some.size(); i++) {
                if (!translated.get(i).match().equals(some.get(i).match())) {
                    changed.put(some.get(i).id(), translated.get(i));
                }
                reader.accept(translated.get(i));
            }
        }
    }

    /** The same items once more, in the order of their new keys. */
    public CarryOver.Source inOrder(final CarryOver.Source earlier) {
        final PriorityQueue<OpenItem> queue = new PriorityQueue<>(OpenItem.ORDER);
        queue.addAll(changed.values());
        return new CarryOver.Source() {
            private OpenItem kept;

            @Override
            public OpenItem next() throws IOException {
                OpenItem item = kept == null ? earlier.next() : kept;
                while (item != null && changed.containsKey(item.id())) {
                    item = earlier.next();
                }
                final boolean isFirst = queue.isEmpty() || (item != null && OpenItem.ORDER.compare(item, queue.peek()) <= 0);
                kept = isFirst ? null : item;
                return isFirst ? item : queue.poll();
            }
        };
    }

    /** Takes a posting that is the only one with its key. All come before the bill's rows. Any thread. */
    void onOurs(final Row row) {
        ours.accumulateAndGet(word(row), bits(row), (known, more) -> known | more);
    }

    /** Returns false if a posting has the row's number as its own, and no sale of the bill has shown that the numbers differ. */
    boolean needsLookup(final Row row) {
        return hasFoundSale || (~ours.get(word(row)) & bits(row)) != 0;
    }

    /** Translates rows of the bill. Any thread. */
    List<Row> translate(final List<Row> rows) {
        final Map<String, ChannelStep> steps = find(books, rows.stream());
        if (rows.stream().anyMatch(row -> row.kind() == Kind.PAYMENT && steps.containsKey(row.reference()))) {
            hasFoundSale = true;
        }
        return rows.stream().map(row -> translate(books, row, steps)).toList();
    }

    /** A repeated row has a key that must never match. */
    private static boolean isLoneRow(final OpenItem item) {
        return item.match().ours() == null && (item.kind().isOfOrder() ? !item.match().theirs().isForeign() : item.kind() == Kind.OTHER);
    }

    private static Map<String, ChannelStep> find(final Source books, final Stream<Row> rows) {
        return books.find(rows.flatMap(row -> Stream.of(row.reference(), row.billedSale())).collect(Collectors.toSet()));
    }

    private static Row translate(final Source books, final Row row, final Map<String, ChannelStep> steps) {
        final ChannelStep own = steps.get(row.reference());
        final ChannelStep sale = steps.get(row.billedSale());
        if (own != null && sale != null && !own.order().equals(sale.order())) {
            return row;
        }
        if (own != null && own.fits(row.kind()) && !isOfOtherSellers(books, own, sale)) {
            return ofStep(row, own);
        }
        if (own != null && own.type() == ChannelStep.Type.SALE && row.kind() == Kind.REFUND && row.takesMoney()
            && !own.number().equals(row.reference())) { // otherwise it can be a refund that has our number
            return ofStep(row, own);
        }
        if (sale == null || (sale.type() != ChannelStep.Type.SALE && sale.type() != ChannelStep.Type.ORDER) || row.kind() == Kind.PAYMENT) {
            return row;
        }
        return named(row, row.key(), row.kind() == Kind.OTHER ? row.number() : row.reference(), sale.order(), 0);
    }

    /** Returns true if a step has charged a seller whom the capture that its row names has not paid. */
    private static boolean isOfOtherSellers(final Source books, final ChannelStep step, final ChannelStep sale) {
        return sale != null && sale.type() == ChannelStep.Type.SALE && sale.posting() != null && !step.equals(sale)
            && step.posting() != null && !books.sellers(sale).containsAll(books.sellers(step));
    }

    /** Sales and reversals have the key of their order, so only the call tells them apart. A refund with such a number undoes a sale. */
    private static Row ofStep(final Row row, final ChannelStep step) {
        final String key = ReconcileSettings.Keys.USUAL.keyOf(step.number());
        final boolean isOfSale = step.type() == ChannelStep.Type.SALE || step.type() == ChannelStep.Type.REVERSAL;
        final long call = step.posting() == null || step.type() == ChannelStep.Type.DISPUTE ? Row.ANY_CALL : step.sequence();
        if (isOfSale && row.kind() == Kind.REFUND) {
            return row.status() != Status.SUCCESS ? row
                : named(row.withStatus(Status.UNDONE), Kind.PAYMENT.letter() + key, step.number(), step.order(), call);
        }
        return named(row, row.kind().letter() + key, step.number(), step.order(), call);
    }

    private static Row named(final Row row, final String key, final String number, final OrderName order, final long call) {
        return new Row(key, row.status(), row.amount(), row.kind().isDispute() ? order.number() : number, row.reference(), row.time(),
            row.place(), new KeyParts(number.equals(order.number()) ? "" : order.number(), order.scope(), false), call, row.billedSale());
    }

    private static int word(final Row row) {
        return (int) (mix(row) >>> (Long.SIZE - FILTER_BITS));
    }

    private static long bits(final Row row) {
        final long hash = mix(row);
        return 1L << (hash >>> 24) | 1L << (hash >>> 30) | 1L << (hash >>> 36);
    }

    private static long mix(final Row row) {
        return row.key().hashCode() * 0x9E37_79B9_7F4A_7C15L;
    }
}

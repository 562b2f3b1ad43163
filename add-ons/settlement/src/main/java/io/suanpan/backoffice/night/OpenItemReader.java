package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.CarryOver;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.bill.BillFormat;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * Reader of the items in an {@link ItemFile} that are still open: no operator has cleared them, and the ledger has no correction for them.
 */
final class OpenItemReader implements CarryOver.Source, Closeable {
    private static final int BATCH = 1_024;

    private final Corrections corrections;
    private final NightDirectory directory;
    private final Channel channel;
    /** Null = there is no earlier date. */
    private final ItemFile file;
    private final Deque<OpenItem> ready = new ArrayDeque<>();
    private final Deque<Corrections.Booked> sums = new ArrayDeque<>();
    private Corrections.Booked booked;
    private boolean hasBegun;
    private boolean hasEnded;

    /**
     * Opens the items.
     *
     * @param path null = there are none
     */
    OpenItemReader(final Corrections corrections, final NightDirectory directory, final Channel channel, final Path path)
        throws IOException {
        this.corrections = corrections;
        this.directory = directory;
        this.channel = channel;
        file = path == null ? null : new ItemFile(path);
        hasEnded = path == null;
    }

    @Override
    public OpenItem next() throws IOException {
        while (ready.isEmpty() && !hasEnded) {
            readBatch();
        }
        booked = sums.poll();
        return ready.poll();
    }

    /** Corrections of the last item. They do not have its amount. */
    Corrections.Booked booked() {
        return booked;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    private void readBatch() throws IOException {
        if (!hasBegun) {
            file.origin();
            hasBegun = true;
        }
        final List<OpenItem> items = new ArrayList<>();
        while (items.size() < BATCH && !hasEnded) {
            final OpenItem item = file.next();
            hasEnded = item == null;
            // Earlier releases have left WeChat Pay's refunds pending.
            final OpenItem present = item != null && channel.format().format() == BillFormat.WECHAT ? item.withoutPending() : item;
            if (present != null) {
                items.add(directory.isCleared(item) ? item : present);
            }
        }
        final Iterator<Corrections.Booked> all = corrections.booked(items).iterator();
        for (final OpenItem item : items) {
            final Corrections.Booked own = all.next();
            corrections.onItem(item, own.amount(), directory.isCleared(item));
            if (!directory.isCleared(item) && (own.amount() == 0 || own.amount() != item.owed())) {
                ready.add(item);
                sums.add(own);
            }
        }
    }
}

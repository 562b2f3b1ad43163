package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.CarryOver;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.Books;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;

/** Items of an {@link ItemFile} that are still open: no person has cleared them, and the ledger does not have their corrections. */
final class Backlog implements CarryOver.Source, Closeable {
    private static final int PORTION = 1_024;

    private final Books books;
    private final NightDirectory directory;
    private final long account;
    /** Null = there is no earlier date. */
    private final ItemFile file;
    private final Deque<OpenItem> ready = new ArrayDeque<>();
    private boolean hasBegun;
    private boolean hasEnded;

    /**
     * Opens the items.
     *
     * @param path null = there are none
     */
    Backlog(final Books books, final NightDirectory directory, final long account, final Path path) throws IOException {
        this.books = books;
        this.directory = directory;
        this.account = account;
        file = path == null ? null : new ItemFile(path);
        hasEnded = path == null;
    }

    @Override
    public OpenItem next() throws IOException {
        while (ready.isEmpty() && !hasEnded) {
            readPortion();
        }
        return ready.poll();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    private void readPortion() throws IOException {
        if (!hasBegun) {
            file.origin();
            hasBegun = true;
        }
        final List<OpenItem> items = new ArrayList<>();
        while (items.size() < PORTION && !hasEnded) {
            final OpenItem item = file.next();
            hasEnded = item == null;
            if (item != null && !directory.isCleared(item)) {
                items.add(item);
            }
        }
        final List<Transfer> corrections = books.records(items.stream().map(item -> new UUID(item.id().hi(), item.id().lo())).toList());
        for (int i = 0; i < items.size(); i++) {
            if (!corrects(corrections.get(i), items.get(i))) {
                ready.add(items.get(i));
            }
        }
    }

    private boolean corrects(final Transfer correction, final OpenItem item) {
        return correction.result() == Reason.OK && correction.amount() == Math.abs(item.owed())
            && (item.owed() > 0 ? correction.debitAccountId() : correction.creditAccountId()) == account;
    }
}

package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Newest postings of a channel's account, by a key for which the ledger has no index. They are read when a failed row first needs them. For
 * one run.
 */
final class KeyedPostings {
    private static final int MOST_ROWS = 250_000;

    private final Books books;
    private final Channel channel;
    /** Null = not read yet. */
    private Map<Id128, List<UUID>> ids;
    private boolean isPartial;
    private int misses;

    KeyedPostings(final Books books, final Channel channel) {
        this.books = books;
        this.channel = channel;
    }

    /** Postings with a key, newest first. */
    List<Transfer> find(final Id128 key) {
        if (ids == null) {
            read();
        }
        final List<UUID> found = ids.getOrDefault(key, List.of());
        misses += found.isEmpty() && isPartial ? 1 : 0;
        return books.records(found.subList(0, Math.min(found.size(), Books.BATCH)));
    }

    /** Number of searches that have found nothing, while older postings were left unread. */
    int misses() {
        return misses;
    }

    /** A channel whose newest postings all have references needs no more than those. */
    private void read() {
        final Map<Id128, List<UUID>> found = new HashMap<>();
        Statement next = Statement.of(channel.account()).newestFirst().limit(Books.ROWS);
        for (int rows = 0; next != null && rows < MOST_ROWS; rows += Books.ROWS) {
            final Statement.Page page = books.read(next);
            for (final StatementRow row : page == null ? List.<StatementRow>of() : page.rows()) {
                final Id128 key = key(row);
                if (!key.equals(Id128.ZERO) && isCompared(row)) {
                    found.computeIfAbsent(key, any -> new ArrayList<>(1)).add(row.id());
                }
            }
            next = page == null || (found.isEmpty() && channel.keys().comparesReferences()) ? null : page.next();
        }
        isPartial = next != null;
        ids = found;
    }

    private boolean isCompared(final StatementRow row) {
        return PastBalances.isPosting(row) && row.code() != channel.correctionCode() && !ChannelRows.isOfNight(row)
            && (channel.codes().isEmpty() || channel.codes().contains(row.code()));
    }

    private Id128 key(final StatementRow row) {
        return switch (channel.keys().field()) {
            case USER_DATA_128 -> channel.keys().comparesReferences() && row.reference() != null ? Id128.ZERO : Id128.of(row.userData128());
            case USER_DATA_64 -> new Id128(0, row.userData64());
            case TRANSFER_ID, REGISTRY -> Id128.of(row.id());
        };
    }
}

package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.client.Transfer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Reader of what the end-of-day run of releases 0.6 and 0.7 has stored for one plan: how far each channel was reconciled, and the amounts
 * that it withheld. {@link Sources} takes that over once.
 */
final class Withholding {
    private static final long CLAIMS = 0x5E7720;
    private static final long PARTS = 0x5E7722;
    private static final long GAINS = 0x5E7723;
    /** Kind of a claim in a merchant's favour. */
    private static final long GAIN = 1;

    /** First date that is not reconciled, by the account of each channel. */
    final Map<Long, LocalDate> next = new TreeMap<>();
    /** Claims that were not charged to their merchants. */
    final List<Claim> claims = new ArrayList<>();

    private final Books books;
    private final Transfer mark;

    /** Reads the lists of a mark. If the node has forgotten them, nothing counts as reconciled. */
    Withholding(final Books books, final Transfer mark) {
        this.books = books;
        this.mark = mark;
        final long[] losses = numbers(CLAIMS);
        final long[] parts = numbers(PARTS); // younger, so a history that has the claims has them too
        if (losses != null && parts != null) {
            readParts(LongBuffer.wrap(parts), LongBuffer.wrap(losses), LongBuffer.wrap(numbers(GAINS)));
        } else if (losses != null) {
            readUnnamed(LongBuffer.wrap(losses));
        }
    }

    private void readParts(final LongBuffer parts, final LongBuffer losses, final LongBuffer gains) {
        while (parts.hasRemaining()) {
            final long channel = parts.get();
            final long uncompared = parts.get();
            final long stopped = parts.get();
            final LocalDate first = LocalDate.ofEpochDay(Math.min(uncompared, stopped));
            if (channel != 0 && first.isBefore(LocalDate.MAX)) {
                next.put(channel, first);
            }
            for (long count = parts.get(); count > 0; count--) {
                final Claim claim = Breakdown.readClaim(parts.get() == GAIN ? gains : losses);
                final UUID item = new UUID(parts.get(), parts.get());
                final long owed = parts.get();
                parts.get(); // the date of the item's first row
                add(claim, channel, item, owed, LocalDate.ofEpochDay(parts.get()));
            }
        }
    }

    /** Release 0.6 names neither channels nor items. */
    private void readUnnamed(final LongBuffer losses) {
        while (losses.hasRemaining()) {
            final Claim claim = Breakdown.readClaim(losses);
            add(claim, 0, UUID.nameUUIDFromBytes(claim.posting().toString().getBytes(StandardCharsets.UTF_8)), 0, claim.since());
        }
    }

    private void add(final Claim claim, final long channel, final UUID item, final long owed, final LocalDate changed) {
        if (claim.amount() != 0) {
            claims.add(new Claim(claim.account(), claim.amount(), claim.cause(), claim.since(), claim.posting(),
                channel != 0 ? channel : books.record(claim.posting()).debitAccountId(), item, owed, changed));
        }
    }

    private long[] numbers(final long prefix) {
        return mark.userData64() == 0 ? null
            : NoteAccount.numbers(books, mark.creditAccountId(), NoteAccount.ids(prefix, mark.userData64()));
    }
}

package io.suanpan.feed.format;

import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.engine.ledger.Ledger;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Place in the events of one ledger. Its text is the id of an event.
 *
 * @param identity identity of the ledger; 0 = it had none yet
 * @param epoch    changes with each restore; 0 = there was none
 * @param index    index of the event among those of its sequence; 0 = after all of them, at the end of a journal entry
 * @param digest   state digest after the journal entry with this sequence. It is the same on all members, in all formats
 */
public record Cursor(long identity, long epoch, long sequence, int index, long digest) {
    /** Place before the first command of any ledger. */
    public static final Cursor BEGINNING = new Cursor(0, 0, 0, 0, 0);

    private static final int HEX = 16;
    /** The id of a heartbeat ends with its time. */
    private static final Pattern TEXT = Pattern.compile("([0-9a-f]{16})-(\\d{1,19})-(\\d{1,18})-(\\d{1,9})-([0-9a-f]{16})(_\\d+)?");

    /** Place after all that a ledger has applied. */
    public static Cursor after(final Ledger ledger) {
        return ledger.sequence() == 0 ? BEGINNING
            : new Cursor(ledger.lineage().identity(), ledger.lineage().epoch(), ledger.sequence(), 0, ledger.digest());
    }

    /** Reads the id of an event; null = the text is none. */
    public static Cursor parse(final String text) {
        final Matcher parts = TEXT.matcher(text);
        return !parts.matches() ? null
            : new Cursor(Long.parseUnsignedLong(parts.group(1), HEX), Long.parseUnsignedLong(parts.group(2)),
                Long.parseLong(parts.group(3)), Integer.parseInt(parts.group(4)), Long.parseUnsignedLong(parts.group(5), HEX));
    }

    /** Whether the id of an event is that of a heartbeat. */
    public static boolean isOfHeartbeat(final String id) {
        return id.indexOf('_') >= 0;
    }

    /** Place after an event of the journal entry that ends here. */
    public Cursor at(final BookEvent event) {
        return new Cursor(identity, epoch, event.sequence(), event.index(), digest);
    }

    /** Whether an event comes after this place. */
    public boolean isBefore(final BookEvent event) {
        return event.sequence() > sequence || (event.sequence() == sequence && index > 0 && event.index() > index);
    }

    /** Last sequence whose events all lie before this place. */
    public long wholeSequence() {
        return index == 0 ? sequence : sequence - 1;
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(identity) + '-' + Long.toUnsignedString(epoch) + '-' + sequence + '-' + index + '-'
            + HexFormat.of().toHexDigits(digest);
    }
}

package io.suanpan.engine.ledger.recall;

import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.ids.ChannelIds;
import io.suanpan.engine.ids.OrderIds;
import java.util.Arrays;

/**
 * Prepared ids of first payments, each at the place of its reference among some frames. They travel beside
 * a batch, so that the rules need not hash what the search of the history has hashed. An empty place only costs that time.
 *
 * <p>The owner of a frame owns its place. Allocates nothing after construction.
 */
public final class FrameIds {
    /** Ids of a place: {@link AttemptIds#OTHER_FORM}, {@link AttemptIds#NEXT} and {@link #HOLD}. */
    public static final int IDS = 3;
    /** Id of the first hold with the same reference. */
    public static final int HOLD = 2;
    /** At the number of an order: its key. For a first payment, the other two are its first transfer and hold, or the key again. */
    public static final int KEY = 0;
    static final int TRANSFER = 1;

    private static final int WORDS = 2 * IDS;

    private final long[] words;

    /** Creates empty places for a number of frames. */
    public FrameIds(final int frames) {
        words = new long[WORDS * frames];
    }

    /**
     * Replaces a number of places, and continues at the first one after the last.
     *
     * @param source has what they get; null = they become empty
     * @param from   its first place that is taken
     */
    public void replace(final int first, final int count, final FrameIds source, final int from) {
        final int at = WORDS * first;
        final int untilEnd = Math.min(WORDS * count, words.length - at);
        final int rest = WORDS * count - untilEnd;
        if (source == null) {
            Arrays.fill(words, at, at + untilEnd, 0);
            Arrays.fill(words, 0, rest, 0);
        } else {
            System.arraycopy(source.words, WORDS * from, words, at, untilEnd);
            System.arraycopy(source.words, WORDS * from + untilEnd, words, 0, rest);
        }
    }

    /** Replaces one place. */
    public void copy(final int place, final FrameIds source, final int from) {
        System.arraycopy(source.words, WORDS * from, words, WORDS * place, WORDS);
    }

    /** Whether a place has the ids of a first payment. Its number is new if none of them is known. */
    public boolean has(final int place) {
        return lo(place, HOLD) != 0; // a derived id has the bits of its variant there
    }

    /** Whether a place has these ids, or at least the {@link #KEY} of an order. */
    public boolean hasKey(final int place) {
        return lo(place, KEY) != 0;
    }

    /** Number of different ids at a place that has some. */
    public int count(final int place) {
        return !has(place) || (lo(place, KEY) == lo(place, HOLD) && hi(place, KEY) == hi(place, HOLD)) ? 1 : IDS;
    }

    /** Gives the ids at the number of an order to the calculator that has just turned to that order. */
    public void giveTo(final int place, final OrderIds order) {
        if (hasKey(place)) {
            order.know(OrderIds.Form.ORDER, lo(place, KEY), hi(place, KEY));
        }
        if (count(place) == IDS) {
            order.know(OrderIds.Form.TRANSFER, lo(place, TRANSFER), hi(place, TRANSFER));
            order.know(OrderIds.Form.HOLD, lo(place, HOLD), hi(place, HOLD));
        }
    }

    /** Gives the id at a number of a channel to a calculator. The place must {@linkplain #hasKey have} it. */
    public ChannelIds giveTo(final int place, final ChannelIds channel) {
        return channel.know(lo(place, KEY), hi(place, KEY));
    }

    /** Low half of one of a place's ids. */
    public long lo(final int place, final int which) {
        return words[WORDS * place + 2 * which];
    }

    /** High half of one of a place's ids. */
    public long hi(final int place, final int which) {
        return words[WORDS * place + 2 * which + 1];
    }

    void put(final int place, final int which, final long lo, final long hi) {
        words[WORDS * place + 2 * which] = lo;
        words[WORDS * place + 2 * which + 1] = hi;
    }
}

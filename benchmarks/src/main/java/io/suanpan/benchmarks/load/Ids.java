package io.suanpan.benchmarks.load;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Makes unique 128-bit ids from a serial number and the time. Owned by one thread; allocates only to read the date for order numbers. */
final class Ids {
    private static final long VERSION_7 = 0x7000L;
    private static final long VARIANT = 0x8000_0000_0000_0000L;
    private static final int COUNTER_MASK = 0xFFF;
    /** Spreads successive serial numbers over all shuffled characters of {@link LoadOrder#number}. */
    private static final int SPREAD_BITS = 13;
    private static final DateTimeFormatter SECOND = DateTimeFormatter.ofPattern("yyMMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final IdKind kind;
    private final long seed;
    private long second;
    private long digits;

    Ids(final IdKind kind, final long seed) {
        this.kind = kind;
        this.seed = SplitMix.mix(seed);
    }

    /** Reads the clock, in the form that the ids contain. */
    long time() {
        final long millis = System.currentTimeMillis();
        if (kind == IdKind.NUMBERS && millis / 1_000 != second) {
            second = millis / 1_000;
            digits = Long.parseLong(SECOND.format(Instant.ofEpochMilli(millis)));
        }
        return kind == IdKind.UUIDV7 ? millis : digits;
    }

    /** High half of the id that a serial number has at a {@link #time}. */
    long hi(final long serial, final long time) {
        return switch (kind) {
            case UUIDV7 -> (time << 16) | VERSION_7 | (serial & COUNTER_MASK);
            case RANDOM -> SplitMix.mix(~seed - serial);
            case SEQUENTIAL -> 1;
            case NUMBERS -> time;
        };
    }

    /** Low half of that id. */
    long lo(final long serial) {
        return switch (kind) {
            case UUIDV7 -> VARIANT | (SplitMix.mix(seed + serial) >>> 2);
            case RANDOM -> SplitMix.mix(seed + serial);
            case SEQUENTIAL -> serial;
            case NUMBERS -> serial << SPREAD_BITS | 1;
        };
    }
}

package io.suanpan.backoffice.export;

import io.suanpan.engine.model.ModelLedger;
import io.suanpan.engine.stream.CommandStream;
import io.suanpan.engine.stream.Seeds;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Random streams that move money. In about one of 400 others, a full table lets only one account be opened. */
public final class BusyStreams {
    private static final int COMMANDS = 500;
    private static final int POSTINGS = 20;

    private BusyStreams() {}

    /** Draws and prints a seed, and makes the first stream from there on whose beginning has some postings. */
    public static CommandStream next(final Class<?> test, final LongFunction<CommandStream> maker) {
        return maker.apply(LongStream.iterate(Seeds.next(test), seed -> seed + 1).filter(seed -> isBusy(maker.apply(seed))).findFirst()
            .orElseThrow());
    }

    private static boolean isBusy(final CommandStream stream) {
        final ModelLedger model = new ModelLedger(stream.world().context());
        return stream.batches(COMMANDS).stream().flatMap(batch -> model.apply(batch).stream()).filter(result -> result.debit() != null)
            .count() >= POSTINGS;
    }
}

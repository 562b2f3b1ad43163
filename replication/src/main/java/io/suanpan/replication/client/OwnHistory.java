package io.suanpan.replication.client;

import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.ledger.rules.Finder;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.state.Lineage;
import io.suanpan.replication.wire.IngressMessage;
import java.util.function.Supplier;
import org.agrona.MutableDirectBuffer;

/** History of the member that a client belongs to, in which it makes the findings of its messages. Agent's thread only. */
final class OwnHistory {
    private final Supplier<RecordHistory> history;
    private final Supplier<Lineage> lineage;
    private final Finder finder = new Finder();

    /** Takes suppliers for any thread. The history is null while the member has none. */
    OwnHistory(final Supplier<RecordHistory> history, final Supplier<Lineage> lineage) {
        this.history = history;
        this.lineage = lineage;
    }

    /** Adds findings to the packed message of some frames, which has a size in bytes. Returns its size then. */
    int addFindings(final FrameWindow frames, final MutableDirectBuffer message, final int bytes) {
        final Lineage books = lineage.get();
        final RecordHistory past = history.get();
        return past == null ? bytes : IngressMessage.putFindings(message, bytes, finder, finder.find(frames, past), books);
    }
}

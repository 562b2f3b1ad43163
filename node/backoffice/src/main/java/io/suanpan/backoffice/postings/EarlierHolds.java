package io.suanpan.backoffice.postings;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.command.PaymentFrames;
import io.suanpan.engine.ledger.HoldWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.file.JournalFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Holds that were open when a replay began to report postings. A ledger's state lacks their order numbers, so this reads them from the
 * journal: one file at a time, and only when a hold of that file is asked for.
 */
final class EarlierHolds {
    private final JournalFiles files;
    private final HoldReferences target;
    private final Map<Id128, Long> sequences = new HashMap<>();
    private final NavigableMap<Long, List<Id128>> holds = new TreeMap<>();
    private List<JournalFile> all;

    /** Notes the open holds of a ledger. */
    EarlierHolds(final JournalFiles files, final Ledger ledger, final HoldReferences target) {
        this.files = files;
        this.target = target;
        final HoldWalk hold = new HoldWalk(ledger);
        while (hold.next()) {
            final Id128 id = hold.id();
            sequences.put(id, hold.sequence());
            holds.computeIfAbsent(hold.sequence(), sequence -> new ArrayList<>(1)).add(id);
        }
    }

    /** Reads the numbers of all holds that the journal still has. */
    void findAll() {
        while (!holds.isEmpty() && find(holds.lastEntry().getValue().get(0)) == 0) {
            // Each turn takes the holds of one file.
        }
    }

    /** Reads the number of a hold, if it is an earlier one. Returns its sequence if the journal begins after it; otherwise 0. */
    long find(final Id128 id) {
        final Long sequence = sequences.get(id);
        if (sequence == null) {
            return 0;
        }
        if (all == null) {
            all = files.list();
        }
        final int index = JournalFile.indexOf(all, sequence);
        if (all.isEmpty() || all.get(index).firstSequence() > sequence) {
            return sequence;
        }
        final long next = index + 1 < all.size() ? all.get(index + 1).firstSequence() : JournalFile.UNKNOWN;
        final SortedMap<Long, List<Id128>> inFile = holds.subMap(all.get(index).firstSequence(), next > sequence ? next : Long.MAX_VALUE);
        try (JournalReader reader = JournalReader.open(files, inFile.firstKey(), inFile.lastKey())) {
            if (reader.firstSequence() > sequence) {
                return sequence; // the node has deleted the file meanwhile
            }
            while (reader.next()) {
                if (!holds.subMap(reader.entry().firstSequence(), reader.entry().lastSequence() + 1).isEmpty()) {
                    read(reader.entry().frames());
                }
            }
            reader.checkRest();
        }
        inFile.values().forEach(ids -> ids.forEach(sequences::remove));
        inFile.clear();
        return 0;
    }

    /** Forgets a hold that has ended, because another payment can get its id. */
    void onEnded(final Id128 id) {
        final Long sequence = sequences.remove(id);
        if (sequence != null) {
            holds.get(sequence).remove(id);
            holds.remove(sequence, List.of());
        }
    }

    private void read(final FrameWindow entry) {
        PaymentFrames.bySequence(entry)
            .forEach((sequence, text) -> holds.getOrDefault(sequence, List.of()).forEach(id -> target.open().put(id, text)));
        final UnsafeBuffer buffer = entry.buffer();
        for (int i = 0; i < entry.count(); i++) {
            if (Extension.ORDER_NUMBER.isAt(buffer, entry.offset(i))) {
                final long call = CommandFrame.sequence(buffer, entry.offset(i)) - ReferenceFrames.distance(buffer, entry.offset(i));
                for (final Id128 id : holds.getOrDefault(call, List.of())) {
                    final OrderName order = OrderCodec.terms(entry, i).name();
                    target.open().put(id, order.number());
                    target.orders().put(id, order);
                }
            }
        }
    }
}

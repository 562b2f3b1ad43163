package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowPage;
import io.suanpan.engine.log.DisputeIds;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.wire.OrderFrames;
import java.util.HashSet;
import java.util.Set;
import org.agrona.collections.LongHashSet;

/** Finds the rows of a statement whose orders cannot be authorized or disputed, so that a list need not read those. One thread. */
final class StateSieve {
    /** Captured holds whose orders are read, before a search of all open holds is worth its time. */
    private static final int FEW_HOLDS = 50;

    private final Node node;
    private final boolean wantsHolds;
    private final boolean wantsDisputes;
    /** Time from which a capture of a disputed order has that mark too. */
    private final long markedNs;
    private final LongHashSet undisputedSequences = new LongHashSet();
    private final Set<Id128> undisputedHolds = new HashSet<>();
    /** First 48 bits of the ids of all open holds. The holds of one attempt share them. Null = not searched yet. */
    private LongHashSet openHolds;
    private int endedHolds;

    StateSieve(final OrderList list, final Node node) {
        this.node = node;
        wantsHolds = !list.isOwn() && list.state() == OrderState.AUTHORIZED;
        wantsDisputes = !list.isOwn() && list.isOfDisputes();
        final DisputeIds index = wantsDisputes ? node.history().disputes(Integer.MAX_VALUE, Long.MAX_VALUE, 1) : null;
        markedNs = index == null ? Long.MAX_VALUE : index.fromNs();
    }

    /** Takes the next older rows, before {@link #mayMatch} is asked for them. */
    void onPage(final RowPage page) {
        undisputedSequences.clear();
        for (int i = 0; wantsDisputes && i < page.count(); i++) {
            final TransferResultDecoder row = page.transfer(i);
            if ((row.marks() & ResultFrame.UNDISPUTED) != 0) {
                undisputedSequences.add(row.recordSequence());
                if (row.kind() == Operation.CAPTURE.number() && OrderFrames.step(row) != 0 && row.recordTimestamp() >= markedNs) {
                    undisputedHolds.add(new Id128(row.referenceHi(), row.referenceLo()));
                }
            }
        }
    }

    /** Returns false if the order that a row opens cannot have the state of the list. */
    boolean mayMatch(final TransferResultDecoder row) {
        if (wantsDisputes) {
            return !undisputedSequences.contains(row.recordSequence()) && !undisputedHolds.remove(new Id128(row.idHi(), row.idLo()));
        }
        if (!wantsHolds || row.status() != HoldStatus.CAPTURED.number() || ++endedHolds <= FEW_HOLDS) {
            return true;
        }
        if (openHolds == null) {
            openHolds = new LongHashSet();
            node.lists(lists -> lists.holdIds(idHi -> openHolds.add(idHi >>> Short.SIZE)));
        }
        return openHolds.contains(row.idHi() >>> Short.SIZE);
    }
}

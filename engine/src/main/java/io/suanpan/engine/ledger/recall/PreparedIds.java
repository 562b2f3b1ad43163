package io.suanpan.engine.ledger.recall;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.ids.ChannelIds;
import io.suanpan.engine.ids.OrderIds;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import org.agrona.concurrent.UnsafeBuffer;

/** Calculator of the ids of many first payments at once. One thread; allocates only when it is created. */
public final class PreparedIds {
    private final AttemptIds ids = new AttemptIds();
    private final OrderIds orderIds = new OrderIds();
    private final ChannelIds channelIds = new ChannelIds();

    /** Gives each of some frames its place, from the first one on. The frames need not be checked yet. */
    public void prepare(final FrameWindow commands, final int from, final int to, final boolean hasOlderRecords, final FrameIds target) {
        for (int i = from; i < to; i++) {
            prepareOne(commands, i, hasOlderRecords, target, i - from);
        }
    }

    /** Gives the frame at an index a place. Returns false if that is empty. */
    public boolean prepareOne(
        final FrameWindow commands, final int index, final boolean hasOlderRecords, final FrameIds target, final int place) {
        final UnsafeBuffer buffer = commands.buffer();
        final int offset = commands.offset(index);
        final Extension type = Extension.of(buffer, offset);
        final int command = index - ReferenceFrames.distance(buffer, offset);
        target.put(place, FrameIds.KEY, 0, 0);
        target.put(place, FrameIds.HOLD, 0, 0);
        if (type == Extension.ORDER_NUMBER && command >= 0) {
            final boolean isFirst = CommandFrame.operation(buffer, commands.offset(command)) == Operation.PAY_ORDER.number()
                && OrderFrames.attempt(buffer, commands.offset(command)) == 1;
            prepareOrder(orderIds.of(commands, command, index), isFirst, hasOlderRecords, target, place);
        } else if (type == Extension.CHANNEL_NUMBER && command >= 0) {
            channelIds.of(commands, index);
            for (int which = 0; which < FrameIds.IDS; which++) {
                target.put(place, which, channelIds.lo(0), channelIds.hi());
            }
        } else if (type == Extension.REFERENCE && command >= 0 && AttemptIds.isGuessed(buffer, commands.offset(command))) {
            ids.guess(buffer, commands.offset(command), offset);
            for (int which = 0; which <= AttemptIds.NEXT; which++) {
                target.put(place, which, ids.lo(which), ids.hi(which));
            }
            ids.firstHold();
            target.put(place, FrameIds.HOLD, ids.lo(AttemptIds.EARLIER), ids.hi(AttemptIds.EARLIER));
        }
        return target.hasKey(place);
    }

    /** A first payment is new if none of these ids is known. Among older records, a number without a scope needs more. */
    private static void prepareOrder(
        final OrderIds order, final boolean isFirst, final boolean hasOlderRecords, final FrameIds target, final int place) {
        final long lo = order.lo(OrderIds.Form.ORDER, 1);
        final long hi = order.hi(OrderIds.Form.ORDER, 1);
        target.put(place, FrameIds.KEY, lo, hi);
        if (isFirst && order.isScoped()) {
            target.put(place, FrameIds.TRANSFER, lo, hi);
            target.put(place, FrameIds.HOLD, lo, hi);
        } else if (isFirst && !hasOlderRecords) {
            target.put(place, FrameIds.TRANSFER, order.lo(OrderIds.Form.TRANSFER, 1), order.hi(OrderIds.Form.TRANSFER, 1));
            target.put(place, FrameIds.HOLD, order.lo(OrderIds.Form.HOLD, 1), order.hi(OrderIds.Form.HOLD, 1));
        }
    }
}

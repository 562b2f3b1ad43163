package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.host.LocalReads;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.wire.ReferenceFrames;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads and searches by reference that a node answers from its own state, in any role. Thread-safe; never waits. */
final class LocalRequests {
    private final Node node;
    private final SequenceWait sequences;
    private final Entrance reads;
    private final PostingPages postings;

    LocalRequests(final Node node, final SequenceWait sequences) {
        this.node = node;
        this.sequences = sequences;
        this.reads = Entrance.forReads(node);
        this.postings = new PostingPages(node);
    }

    /** Says what is wrong with a request; null = nothing. */
    String fault(final CommandBatch frames, final int options) {
        if ((options & Wire.POSTINGS) != 0) {
            return PostingPages.fault(frames);
        }
        if ((options & Wire.ORDERS) != 0) {
            return OrderPages.list(frames) == null ? OrderPages.RULE : OrderList.obstacle(node);
        }
        if ((options & Wire.SEARCH) == 0) {
            return LocalReads.areReads(frames) ? null : Faults.text(frames, "options: a local request must have only reads, none linked"
                + (frames.hasOrders() ? ", and the number of each order behind them" : ""));
        }
        if (frames.count() > 1 || reference(frames) == null) {
            return "reference: " + ReferenceFrames.RULE + ", in one frame that is filled up with zeros";
        }
        return node.history() != null ? null
            : "reference: needs the history of a node, and this one has none. Without it, look up the id that follows from the reference";
    }

    /** Text in the frame of a search; null = it is no reference. */
    private static String reference(final CommandBatch frames) {
        final byte[] frame = new byte[CommandFrame.BYTES];
        frames.buffer().getBytes(0, frame);
        int length = frame.length;
        while (length > 0 && frame[length - 1] == 0) {
            length--;
        }
        final String text = new String(frame, 0, length, StandardCharsets.UTF_8);
        return ReferenceFrames.isValid(text) && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), Arrays.copyOf(frame, length)) ? text
            : null;
    }

    /** Answers a request without a fault, as soon as the node has applied a sequence. */
    void answer(final CommandBatch frames, final int options, final AccessKey key, final long minSequence, final Response reply) {
        if (sequences.hasReached(minSequence)) {
            answer(frames, options, key, reply);
            return;
        }
        final CommandBatch copy = frames.copy();
        sequences.await(minSequence, reached -> {
            if (reached >= minSequence) {
                answer(copy, options, key, reply);
            } else {
                reply.refuse(Wire.NOT_LEADER, "min_sequence: this node has applied only sequence " + reached + "; ask another, or later");
            }
        });
    }

    private void answer(final CommandBatch frames, final int options, final AccessKey searcher, final Response reply) {
        if ((options & Wire.POSTINGS) != 0) {
            postings.answer(frames, searcher, reply);
            return;
        }
        if ((options & Wire.ORDERS) != 0) {
            OrderPages.answer(OrderPages.list(frames).read(node, searcher), searcher, reply);
            return;
        }
        if ((options & Wire.SEARCH) == 0) {
            reads.send(frames, reply);
            return;
        }
        final String reference = reference(frames);
        if (!node.host().reader().runLong(() -> search(reference, searcher, reply))) {
            reply.onRefused(Submission.STOPPED, frames);
        }
    }

    private void search(final String reference, final AccessKey key, final Response reply) {
        final List<Id128> ids;
        try {
            ids = node.search(reference, key.mostCommands());
        } catch (final RuntimeException e) {
            reply.onUnknown(e);
            return;
        }
        if (ids == null) {
            reply.refuse(Wire.NOT_LEADER, "the history of this node has lost references; ask another node, or rebuild the history");
        } else if (ids.isEmpty()) {
            final ResultBatch none = new ResultBatch();
            none.frames().wrap(new UnsafeBuffer(new byte[0]), 0);
            reply.onResults(none);
        } else if (!reply.takeMore((long) ids.size() * (CommandFrame.BYTES + ResultFrame.BYTES + Wire.REFERENCE_BYTES))) {
            reply.refuse(Wire.OVERLOADED, "the node has no memory for so many results");
        } else {
            final CommandBatch lookups = CommandBatch.onHeap(ids.size() + key.bounds().frames());
            ids.forEach(id -> lookups.lookup(Operation.LOOKUP_TRANSFER).idLo(id.lo()).idHi(id.hi()));
            key.sign(lookups);
            reads.send(lookups, Entrance.insideBounds(reply));
        }
    }
}

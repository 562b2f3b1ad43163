package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.host.BooksMark;
import io.suanpan.engine.host.BooksVerdict;
import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.wire.KeyFrames;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/** Meaning of the binary protocol's requests, for the TCP port and for clients in the node's process. Thread-safe; never waits. */
public final class Protocol {
    /** Options of the requests that have no commands. */
    public static final int QUESTIONS = Wire.BOOKS | Wire.HEALTH | Wire.ROOM;

    private static final int SEARCHES = 1 << Operation.LOOKUP_TRANSFER.number();
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private final Node node;
    private final Keys keys;
    private final LocalRequests local;

    /** Answer that nothing of a request was applied. */
    public record Denial(int status, String text) {}

    public Protocol(final Node node, final Keys keys, final SequenceWait sequences) {
        this.node = node;
        this.keys = keys;
        this.local = new LocalRequests(node, sequences);
    }

    /** Answers a request that has one of the {@link #QUESTIONS}. */
    public void answerQuestion(final CommandBatch frames, final int options, final AccessKey key, final Response reply) {
        final UnsafeBuffer frame = frames.buffer();
        if (options == Wire.BOOKS) {
            compare(new BooksMark(frame.getLong(0, ORDER), frame.getLong(Long.BYTES, ORDER), frame.getLong(2 * Long.BYTES, ORDER)), reply);
        } else if (options == Wire.HEALTH) {
            tellHealth(reply);
        } else {
            reply.refuse(Wire.RESULTS, room(key));
        }
    }

    /** Checks any other request against the node's role and a key, and signs it. Null = it may run. */
    public Denial check(final CommandBatch batch, final int options, final AccessKey key) {
        final boolean isLocal = (options & Wire.LOCAL) != 0;
        final boolean isSearch = (options & Wire.SEARCH) != 0;
        if (!isLocal && !node.takesCommands()) {
            return new Denial(Wire.NOT_LEADER, "this member does not take commands; ask the leader");
        }
        final int searches = (options & Wire.POSTINGS) != 0 ? PostingPages.OPERATIONS : SEARCHES;
        final int operations = isSearch ? searches : batch.operations();
        final String fault = isLocal ? local.fault(batch, options) : (operations & Faults.FOREIGN) == 0 ? null : Faults.text(batch);
        if (fault != null) {
            return new Denial(Wire.BAD_INPUT, fault);
        }
        if (!isSearch && KeyFrames.areIn(batch.buffer(), 0, batch.count())) {
            return new Denial(Wire.BAD_INPUT, "header: must have schema 8711 and version 1; only the node writes keys and restrictions");
        }
        key.onRequest();
        final Refusal refusal = keys.check(key, operations, isSearch ? key.searchAsCommand() : batch, node.host().rules());
        if (refusal == Refusal.NOT_READY) {
            return new Denial(Wire.NOT_LEADER, Node.REPLAYING);
        }
        return refusal == null ? null : new Denial(refusal == Refusal.RATE_EXCEEDED ? Wire.OVERLOADED
            : refusal == Refusal.NO_ROOM_FOR_BOUNDS ? Wire.BAD_INPUT : Wire.NOT_ALLOWED, key.explain(refusal, operations));
    }

    /** Answers a checked request with {@link Wire#LOCAL}, as soon as the node has applied a sequence. */
    public void answerLocally(final CommandBatch frames, final int options, final AccessKey key, final long minSequence,
        final Response reply) {
        local.answer(frames, options, key, minSequence, reply);
    }

    /** Answers whether the books have a state that the client has seen. */
    private void compare(final BooksMark seen, final Response reply) {
        final var unused = SeenBooks.compare(node, seen).thenAccept(verdict -> {
            final Lineage books = node.host().lineage();
            reply.refuse(verdict.stops() ? Wire.OTHER_BOOKS : verdict == BooksVerdict.SAME ? Wire.SAME_BOOKS : Wire.NOT_LEADER,
                verdict == BooksVerdict.SAME ? books.identityText() + (books.epoch() == 0 ? "" : " " + books.epoch())
                    : verdict.explain(seen, books.identity()));
        });
    }

    private void tellHealth(final Response reply) {
        final String obstacle = node.status().isRunning() ? node.obstacle() : "it is shutting down";
        reply.refuse(obstacle == null ? Wire.RESULTS : Wire.NOT_LEADER, obstacle == null ? node.role() : obstacle);
    }

    /**
     * Size and use of the tables that an import fills, the version of the rules, and whether a key can read postings in bulk. A
     * restricted key gets the counts only if it can import.
     */
    private String room(final AccessKey key) {
        final LedgerProgress.Reading now = node.status().ledger();
        final Bounds bounds = key.bounds();
        final boolean seesCounts = key.fault() == null
            && (bounds.isNone() || (key.role() == Role.TRANSACT && !bounds.has(Bound.ACCOUNTS) && !bounds.has(Bound.SCOPES)));
        final String counts = !seesCounts ? "0 0 0 0 0" : now.sizes().of(LedgerTable.ACCOUNTS) + " " + now.accounts() + " "
            + now.sizes().of(LedgerTable.HOLDS) + " " + now.holds() + " " + node.host().accountNames();
        return counts + " " + now.rules().number() + (PostingPages.allows(key) ? " 1" : " 0");
    }
}

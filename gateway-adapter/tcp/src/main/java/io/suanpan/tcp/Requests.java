package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import io.suanpan.access.AccessKey;
import io.suanpan.access.Admission;
import io.suanpan.access.Entrance;
import io.suanpan.access.Refusal;
import io.suanpan.access.SeenBooks;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.host.BooksMark;
import io.suanpan.engine.host.BooksVerdict;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.wire.KeyFrames;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Complete requests of one connection: checks key and limits, and passes each on or refuses it. Its event loop only. */
final class Requests {
    private static final int SEARCHES = 1 << Operation.LOOKUP_TRANSFER.number();

    private final ClientHandler connection;
    private final Service service;
    private final Admission admission;
    private final OpenRequests open;
    private final Entrance entrance;
    private final UnsafeBuffer frames = new UnsafeBuffer(0, 0);
    private long number;
    private int options;

    Requests(final ClientHandler connection, final Service service, final OpenRequests open) {
        this.connection = connection;
        this.service = service;
        this.admission = service.admission;
        this.open = open;
        this.entrance = Entrance.inOrder(service.node);
    }

    /**
     * Runs the request at the start of the input, and removes it.
     *
     * @param taken bytes that were reserved for it
     */
    void run(final AccessKey key, final ByteBuf received, final long taken) {
        final int start = received.readerIndex();
        final int length = received.getIntLE(start);
        final int count = received.getUnsignedShortLE(start + Wire.STATUS_OFFSET);
        number = received.getLongLE(start + Wire.NUMBER_OFFSET);
        options = received.getUnsignedShortLE(start + Wire.OPTIONS_OFFSET);
        final long minSequence = has(Wire.LOCAL) ? received.getLongLE(start + Wire.HEADER_BYTES) : 0;
        if (has(Wire.BOOKS)) {
            final int mark = start + Wire.HEADER_BYTES;
            compare(
                new BooksMark(received.getLongLE(mark), received.getLongLE(mark + Long.BYTES), received.getLongLE(mark + 2 * Long.BYTES)),
                open.begin(number, 0, taken));
            received.skipBytes(length);
            return;
        }
        if (has(Wire.HEALTH)) {
            tellHealth(open.begin(number, 0, taken));
            received.skipBytes(length);
            return;
        }
        if (has(Wire.ROOM)) {
            open.begin(number, 0, taken).refuse(Wire.RESULTS, room(key));
            received.skipBytes(length);
            return;
        }
        final CommandBatch batch = service.batch();
        final ByteBuffer memory = received.internalNioBuffer(start, length);
        frames.wrap(memory, memory.position() + length - (count << CommandFrame.SHIFT), count << CommandFrame.SHIFT);
        batch.addAll(frames, 0, count);
        received.skipBytes(length);
        final Reply reply = isAllowed(key, batch) ? admit(batch, taken) : null;
        if (reply == null) {
            admission.giveBack(taken);
        } else if (has(Wire.LOCAL)) {
            service.local.answer(batch, options, key, minSequence, reply);
        } else {
            entrance.send(batch, open.reserve(reply, batch.count() - batch.references(), received.readableBytes()));
        }
    }

    /** Answers whether the books have a state that the client has seen. */
    private void compare(final BooksMark seen, final Reply reply) {
        final var unused = SeenBooks.compare(service.node, seen).thenAccept(verdict -> {
            final Lineage books = service.node.host().lineage();
            reply.refuse(verdict.stops() ? Wire.OTHER_BOOKS : verdict == BooksVerdict.SAME ? Wire.SAME_BOOKS : Wire.NOT_LEADER,
                verdict == BooksVerdict.SAME ? books.identityText() + (books.epoch() == 0 ? "" : " " + books.epoch())
                    : verdict.explain(seen, books.identity()));
        });
    }

    private void tellHealth(final Reply reply) {
        final String obstacle = service.node.status().isRunning() ? service.node.obstacle() : "it is shutting down";
        reply.refuse(obstacle == null ? Wire.RESULTS : Wire.NOT_LEADER, obstacle == null ? service.node.role() : obstacle);
    }

    /** Size and use of the tables that an import fills, the version of the rules, and whether a key can read postings in bulk. */
    private String room(final AccessKey key) {
        final LedgerProgress.Reading now = service.node.status().ledger();
        return now.sizes().of(LedgerTable.ACCOUNTS) + " " + now.accounts() + " " + now.sizes().of(LedgerTable.HOLDS) + " " + now.holds()
            + " " + service.node.host().accountNames() + " " + now.rules().number() + (PostingPages.allows(key) ? " 1" : " 0");
    }

    private boolean has(final int option) {
        return (options & option) != 0;
    }

    private boolean isAllowed(final AccessKey key, final CommandBatch batch) {
        if (!has(Wire.LOCAL) && !service.node.takesCommands()) {
            return refuse(Wire.NOT_LEADER, "this member does not take commands; ask the leader");
        }
        final int searches = has(Wire.POSTINGS) ? PostingPages.OPERATIONS : SEARCHES;
        final int operations = has(Wire.SEARCH) ? searches : batch.operations();
        final String fault = has(Wire.LOCAL) ? service.local.fault(batch, options)
            : (operations & Faults.FOREIGN) == 0 ? null : Faults.text(batch);
        if (fault != null) {
            return refuse(Wire.BAD_INPUT, fault);
        }
        if (!has(Wire.SEARCH) && KeyFrames.areIn(batch.buffer(), 0, batch.count())) {
            return refuse(Wire.BAD_INPUT, "header: must have schema 8711 and version 1; only the node writes keys and their bounds");
        }
        key.onRequest();
        final Refusal refusal = service.keys.check(key, operations, has(Wire.SEARCH) ? key.searchAsCommand() : batch,
            service.node.host().rules());
        if (refusal == Refusal.BOUNDS_NEED_UPGRADE && service.node.mayHaveOldRules()) {
            return refuse(Wire.NOT_LEADER, Node.REPLAYING);
        }
        return refusal == null || refuse(refusal == Refusal.RATE_EXCEEDED ? Wire.OVERLOADED
            : refusal == Refusal.NO_ROOM_FOR_BOUNDS ? Wire.BAD_INPUT : Wire.NOT_ALLOWED, key.explain(refusal, operations));
    }

    /** Counts a request against the limits, and begins its answer; null = it was refused. */
    private Reply admit(final CommandBatch batch, final long taken) {
        final long rows = has(Wire.SEARCH) ? 0 : batch.mostRows();
        final long more = rows * RowMemory.ROW_BYTES + (has(Wire.REFERENCES) ? (rows + batch.count()) * Wire.REFERENCE_BYTES : 0);
        if (more > 0 && !admission.take(more)) {
            refuse(Wire.OVERLOADED, "the node has no memory for so many rows");
            return null;
        }
        if (!admission.enter(batch.count())) {
            admission.giveBack(more);
            refuse(Wire.OVERLOADED, "too many commands wait for the engine");
            return null;
        }
        return open.begin(number, batch.count(), taken + more).references(has(Wire.REFERENCES) ? service.node : null);
    }

    /** Answers that nothing of the request was applied. Always false. */
    private boolean refuse(final int status, final String text) {
        connection.refuse(status, number, text);
        return false;
    }
}

package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.OrderFrames;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encoder of the answer to one request of the binary protocol. A port supplies its memory, and sends it. One thread at a time. */
public abstract class Response implements Entrance.Caller {
    private static final Logger LOG = LoggerFactory.getLogger(Response.class);
    private static final byte[] NO_TEXTS = {};

    private final Node node;
    private long number;
    private boolean showsReferences;

    protected Response(final Node node) {
        this.node = node;
    }

    /** Begins the answer to the request with a number and options. */
    public final void expect(final long requestNumber, final int options) {
        number = requestNumber;
        showsReferences = (options & Wire.REFERENCES) != 0;
    }

    /** Reserves more memory for the answer. False = there is none. */
    protected abstract boolean takeMore(long bytes);

    /**
     * Returns memory of exactly a size for the whole answer. It replaces that of an earlier call.
     *
     * @param isPlain true = the answer has only results and their rows
     */
    protected abstract UnsafeBuffer memory(int bytes, boolean isPlain);

    /** Sends the answer that its memory has. Must neither wait nor throw. */
    protected abstract void send();

    @Override
    public final void onResults(final ResultBatch results) {
        if (!showsReferences) {
            answer(results);
            return;
        }
        final ResultBatch copy = results.copy();
        if (!node.host().reader().runLong(() -> answer(copy))) {
            onUnknown(null);
        }
    }

    private void answer(final ResultBatch results) {
        try {
            write(results);
        } catch (final RuntimeException | OutOfMemoryError e) { // an exception would stop the engine
            LOG.warn("An answer cannot be written; the client must ask again", e);
            refuse(Wire.UNKNOWN, "the node could not write the answer");
            return;
        }
        send();
    }

    @Override
    public final void onUnknown(final Throwable cause) {
        refuse(Wire.UNKNOWN, "the node stopped before it answered");
    }

    @Override
    public final void onRefused(final Submission reason, final CommandBatch batch) {
        switch (reason) {
            case OVERLOADED -> refuse(Wire.OVERLOADED, "the node has too many open commands or reads");
            case STOPPED -> refuse(Wire.STOPPED, "the node shuts down or has failed");
            case READ_ONLY -> refuse(Wire.READ_ONLY, node.readOnlyCause());
            case ACCEPTED, MALFORMED -> {
                if (node.mayHaveOldRules() && node.host().refusal(batch) != null) {
                    refuse(Wire.NOT_LEADER, Node.REPLAYING);
                } else {
                    refuse(Wire.BAD_INPUT, Faults.text(batch, node));
                }
            }
        }
    }

    /** Answers without results. */
    public final void refuse(final int status, final String text) {
        answer(status, 0, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Answers with a number of results, given as all bytes behind the header. */
    final void answer(final int count, final byte[] body) {
        answer(Wire.RESULTS, count, body);
    }

    private void answer(final int status, final int count, final byte[] body) {
        final UnsafeBuffer target = memory(Wire.HEADER_BYTES + body.length, false);
        Wire.putHeader(target, status, count, number);
        target.putBytes(Wire.HEADER_BYTES, body);
        send();
    }

    private void write(final ResultBatch results) {
        final byte[] texts = showsReferences ? texts(results) : NO_TEXTS;
        final int bytes = Wire.answerBytes(results.count(), results.rowCount());
        final UnsafeBuffer target = memory(bytes + texts.length, !showsReferences);
        Wire.putHeader(target, Wire.RESULTS, results.count(), number);
        results.frames().copyTo(target, Wire.HEADER_BYTES);
        if (results.rowCount() > 0) {
            writeRows(results, target, Wire.HEADER_BYTES);
        }
        for (int i = 0; i < results.count(); i++) {
            OrderFrames.clearScope(target, Wire.answerBytes(i, 0));
        }
        if (texts.length > 0) {
            target.putBytes(bytes, texts);
        }
    }

    /** References of all results, and then of all rows, each behind its length. Reads the disk. */
    private byte[] texts(final ResultBatch results) {
        final ByteArrayOutputStream texts = new ByteArrayOutputStream();
        for (int i = 0; i < results.count(); i++) {
            add(results.templateId(i) == TransferResultDecoder.TEMPLATE_ID ? results.transfer(i) : null, texts);
        }
        for (int i = 0; i < results.count(); i++) {
            for (int row = 0; results.isPage(i) && row < results.page(i).rowCount(); row++) {
                add(results.page(i).operation() == Operation.TRIAL_BALANCE.number() ? null : results.rows(i).transfer(row), texts);
            }
        }
        addScopes(results, texts);
        return texts.toByteArray();
    }

    /**
     * If a result has a scope: an empty reference for each row that is in no page, the scopes of all results, and those of the pages' rows.
     */
    private static void addScopes(final ResultBatch results, final ByteArrayOutputStream texts) {
        final ByteArrayOutputStream scopes = new ByteArrayOutputStream();
        int otherRows = results.rowCount();
        boolean hasScopes = false;
        for (int i = 0; i < results.count(); i++) {
            hasScopes |= addScope(results.templateId(i) == TransferResultDecoder.TEMPLATE_ID ? results.transfer(i) : null, scopes);
            otherRows -= results.isPage(i) ? results.page(i).rowCount() : 0;
        }
        for (int i = 0; i < results.count(); i++) {
            final boolean isStatement = results.isPage(i) && results.page(i).operation() == Operation.ACCOUNT_TRANSFERS.number();
            for (int row = 0; results.isPage(i) && row < results.page(i).rowCount(); row++) {
                hasScopes |= addScope(isStatement ? results.rows(i).transfer(row) : null, scopes);
            }
        }
        if (hasScopes) {
            texts.writeBytes(new byte[otherRows]);
            texts.writeBytes(scopes.toByteArray());
        }
    }

    /** Returns true if the record has a scope. */
    private static boolean addScope(final TransferResultDecoder record, final ByteArrayOutputStream scopes) {
        final boolean mayHaveOne = record != null && OrderFrames.hasScope(OrderFrames.step(record));
        final byte[] scope = mayHaveOne ? OrderFrames.scope(record).getBytes(StandardCharsets.UTF_8) : NO_TEXTS;
        scopes.write(scope.length);
        scopes.writeBytes(scope);
        return scope.length > 0;
    }

    private void add(final TransferResultDecoder transfer, final ByteArrayOutputStream texts) {
        final String reference = transfer == null || (transfer.flags() & TransferFlags.HAS_REFERENCE) == 0 ? null
            : node.reference(transfer.recordTimestamp());
        final byte[] text = reference == null ? NO_TEXTS : reference.getBytes(StandardCharsets.UTF_8);
        texts.write(text.length);
        texts.writeBytes(text);
    }

    private static void writeRows(final ResultBatch results, final UnsafeBuffer target, final int first) {
        final int count = results.count();
        int row = 0;
        for (int i = 0; i < count; i++) {
            if (results.hasRows(i)) {
                final int rows = first + count * ResultFrame.BYTES + row * RowMemory.ROW_BYTES;
                results.copyRows(i, target, rows);
                // The protocol has the other fees of a call in that place.
                final boolean isCall = results.isOrder(i) && !Operation.isRead(results.order(i).operation());
                ResultFrame.rowPosition(target, first + i * ResultFrame.BYTES,
                    isCall ? FrameMemory.getLong(target, rows, OrderFrames.OTHER_FEES_OF_ROW) : row);
                row += results.rows(i).count();
            }
        }
        for (int i = 0; i < row; i++) {
            OrderFrames.clearScope(target, first + count * ResultFrame.BYTES + i * RowMemory.ROW_BYTES);
        }
    }
}

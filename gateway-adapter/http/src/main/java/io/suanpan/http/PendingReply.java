package io.suanpan.http;

import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.ResultFormatter;
import io.suanpan.text.TextLine;
import java.util.function.LongFunction;

/**
 * Reply to a request whose commands are in the ring. The egress thread copies the results and passes the reply on. The
 * event loop of the connection writes short replies; a worker writes those that are long or need the disk.
 */
final class PendingReply implements ResultHandler {
    private static final int BYTES_OF_A_RESULT = 480;
    /** Most results of a short reply. Writing them takes about 50 µs. */
    private static final int SHORT_RESULTS = 100;

    private final Exchange exchange;
    private final TextLine line;
    private final boolean isRead;
    private final LongFunction<String> references;
    private final HttpMetrics metrics;
    private final long submittedNs = System.nanoTime();
    private long answeredNs;
    private ResultBatch results;
    private Throwable unknown;

    /**
     * Creates a reply.
     *
     * @param line     description of the request, from the parser
     * @param isRead   whether the request was a read by path, for which a missing record is a 404
     * @param references finds the reference of a transfer by its timestamp
     */
    PendingReply(final Exchange exchange, final TextLine line, final boolean isRead, final LongFunction<String> references,
        final HttpMetrics metrics) {
        this.exchange = exchange;
        this.line = line;
        this.references = references;
        this.isRead = isRead;
        this.metrics = metrics;
    }

    @Override
    public void onResults(final ResultBatch batch) {
        results = batch.copy();
        answeredNs = System.nanoTime();
        if (isShort()) {
            exchange.onLoop(this::answer);
        } else {
            exchange.onWorker(this::answer);
        }
    }

    @Override
    public void onUnknown(final Throwable cause) {
        unknown = cause;
        answeredNs = System.nanoTime();
        exchange.onWorker(this::answer);
    }

    /** Transfers can have a reference, which is on disk. */
    private boolean isShort() {
        boolean isShort = results.count() <= SHORT_RESULTS;
        for (int i = 0; isShort && i < results.count(); i++) {
            isShort = results.templateId(i) != TransferResultDecoder.TEMPLATE_ID && !results.hasRows(i);
        }
        return isShort;
    }

    private void answer() {
        metrics.onAnswer(answeredNs - submittedNs);
        if (unknown != null) {
            exchange.problem(Problem.unknownOutcome(unknown));
            return;
        }
        metrics.onResults(results);
        final int count = results.count();
        long sequence = 0;
        for (int i = 0; i < count; i++) {
            sequence = Math.max(sequence, results.sequence(i));
        }
        exchange.appliedSequence(sequence);
        if (isRead && results.resultCode(0) == ResultCode.NOT_FOUND.number()) {
            exchange.problem(Problem.notFound("there is no record with this id"));
            return;
        }
        if (isRead && results.resultCode(0) == ResultCode.PAGES_EXHAUSTED.number()) {
            exchange.problem(Problem.overloaded("the node has no memory for more rows of answers (node.page-rows)"));
            return;
        }
        if (isRead && results.resultCode(0) == ResultCode.RECALL_NEEDED.number()) {
            exchange.problem(Problem.recallNeeded());
            return;
        }
        final int rows = results.rowCount();
        exchange.releaseSpareRows(rows);
        final JsonBytes body = new JsonBytes((count + rows) * BYTES_OF_A_RESULT);
        ResultFormatter.write(line, results, references, body);
        exchange.send(body);
    }
}

package io.suanpan.http;

import io.suanpan.access.Entrance;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.ResultFormatter;
import io.suanpan.text.TextFault;
import io.suanpan.text.TextLine;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Reply to a request whose commands are in the ring. The egress thread copies the results and passes the reply on. The
 * event loop of the connection writes short replies; a worker writes those that are long or need the disk.
 */
final class PendingReply implements Entrance.Caller {
    private static final int BYTES_OF_A_RESULT = 480;
    /** Most results of a short reply. Writing them takes about 50 µs. */
    private static final int SHORT_RESULTS = 100;

    private final Exchange exchange;
    private final TextLine line;
    private final Kind kind;
    private final KeyCheck keys;
    private final boolean isLocal;
    private final Node node;
    private final HttpMetrics metrics;
    private final Consumer<ResultBatch> reader;
    private final RulesVersion rules;
    private final long submittedNs = System.nanoTime();
    private long answeredNs;
    private ResultBatch results;
    private Throwable unknown;

    /** Kind of request. */
    enum Kind {
        /** Commands in a body. */
        COMMANDS,
        /** Read by path, for which a missing record is a 404. */
        READ,
        /** Search by reference, which leaves out what the key may not see. */
        SEARCH
    }

    /**
     * Creates a reply.
     *
     * @param line     description of the request, from the parser
     * @param isLocal  whether a member or standby answers from its own state
     * @param reader   takes the result of a read, also {@code not_found}, and answers in this reply's place; null = none
     */
    PendingReply(final Exchange exchange, final TextLine line, final Kind kind, final boolean isLocal, final Node node,
        final KeyCheck keys, final HttpMetrics metrics, final Consumer<ResultBatch> reader) {
        this.reader = reader;
        this.exchange = exchange;
        this.line = line;
        this.isLocal = isLocal;
        this.node = node;
        this.kind = kind;
        this.keys = keys;
        this.metrics = metrics;
        rules = node.host().rules();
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

    @Override
    public void onRefused(final Submission reason, final CommandBatch batch) {
        exchange.problem(switch (reason) {
            case OVERLOADED ->
                Problem.overloaded(isLocal ? "the member has too many open reads (cluster.local-reads)"
                    : Objects.requireNonNullElse(node.obstacle(), "the ring is full"));
            case STOPPED -> Problem.stopped(node.status().fault());
            case READ_ONLY -> Problem.readOnly(node.readOnlyCause());
            case ACCEPTED, MALFORMED ->
                node.mayHaveOldRules() || hasNewerRules() ? Problem.replaying() : malformed(node.host().refusal(batch));
        });
    }

    private boolean hasNewerRules() {
        return node.host().rules() != rules;
    }

    private static Problem malformed(final String rule) {
        return rule != null ? Problem.badInput(new TextFault(-1, "", rule))
            : Problem.internalError(new IllegalStateException("the engine refuses a command that the JSON parser accepted"));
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
        final int count = results.count();
        long sequence = 0;
        for (int i = 0; i < count; i++) {
            sequence = Math.max(sequence, results.sequence(i));
        }
        exchange.appliedSequence(sequence);
        if (reader == null) {
            BooksHeader.answer(node, exchange, results);
        }
        final boolean isRead = kind == Kind.READ;
        if (isRead && results.resultCode(0) == ResultCode.OUT_OF_BOUNDS.number()) {
            exchange.problem(Problem.outOfBounds(exchange.key(), Bound.ofNumber(results.passedBound(0))));
            return;
        }
        if (isRead && reader == null && results.resultCode(0) == ResultCode.NOT_FOUND.number()) {
            exchange.problem(Problem.notFound(results.posting(0).operation() == Operation.LOOKUP_ORDER.number()
                ? "there is no order with this number in this scope" : "there is no record with this id"));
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
        if (kind == Kind.SEARCH) {
            results = results.without(ResultCode.OUT_OF_BOUNDS);
        }
        final int rows = results.rowCount();
        exchange.releaseSpareRows(rows);
        if (reader != null) {
            reader.accept(results);
            return;
        }
        final JsonBytes body = new JsonBytes((count + rows) * BYTES_OF_A_RESULT);
        ResultFormatter.write(line, results, keys.texts(), body);
        exchange.send(body);
    }
}

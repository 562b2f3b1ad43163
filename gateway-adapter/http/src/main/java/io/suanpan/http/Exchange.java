package io.suanpan.http;

import io.suanpan.access.AccessKey;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.text.JsonBytes;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * One request and its response. Releases the request's share of the limits before the last bytes of the response leave.
 * So a client that has its answer no longer sees its request among those in progress.
 */
final class Exchange {
    static final String JSON = "application/json";

    private static final String DURABILITY_HEADER = "X-Suanpan-Durability";
    private static final HttpField NO_STORE = new PreEncodedHttpField(HttpHeader.CACHE_CONTROL, "no-store");
    private static final String SEQUENCE_HEADER = "X-Applied-Sequence";
    private static final int PROBLEM_BYTES = 512;
    /** Bytes of each request that do not count against the limits, so that small requests are always accepted. */
    private static final int OWN_BYTES = 4_096;
    /** A row as the ring has it, and as text. */
    private static final int BYTES_OF_A_ROW = RowMemory.ROW_BYTES + 592;

    private final Request request;
    private final Response response;
    private final Callback callback;
    private final Admission admission;
    private final SlowClients clients;
    private final HttpMetrics metrics;
    private AccessKey key;
    private boolean isReading;
    private boolean hasEntered;
    private long takenBytes;
    private long rowBytes;

    Exchange(final Request request, final Response response, final Callback callback, final Admission admission, final SlowClients clients,
        final HttpMetrics metrics) {
        this.request = request;
        this.response = response;
        this.callback = callback;
        this.admission = admission;
        this.clients = clients;
        this.metrics = metrics;
        clients.awaitNode(connection());
    }

    Request request() {
        return request;
    }

    /** Key that came with the request; null = it needs none. */
    AccessKey key() {
        return key;
    }

    void key(final AccessKey value) {
        key = value;
    }

    /** The client is to send a body. */
    void awaitBody() {
        isReading = true;
        clients.awaitTransfer(connection());
    }

    /** Counts a complete request against the limits. Refuses it if a limit is reached. */
    boolean enter() {
        clients.awaitNode(connection());
        hasEntered = admission.enter();
        if (!hasEntered) {
            refuse("there are already as many open requests as http.requests allows");
        }
        return hasEntered;
    }

    /** Counts bytes against the limits. Refuses the request if a limit is reached. */
    boolean take(final long bytes) {
        if (!admission.take(beyondOwn(takenBytes + bytes) - beyondOwn(takenBytes))) {
            refuse("open requests and answers already have as many bytes as http.queued-bytes allows");
            return false;
        }
        takenBytes += bytes;
        return true;
    }

    /**
     * Counts the rows that the answer can have against the limits. An answer that could exceed the whole limit counts
     * as the whole limit.
     */
    boolean takeRows(final long rows) {
        rowBytes = Math.min(rows * BYTES_OF_A_ROW, admission.maxBytes() + OWN_BYTES - takenBytes);
        return take(rowBytes);
    }

    /** Releases the share of the limits for rows that the answer does not have. */
    void releaseSpareRows(final long rows) {
        final long spare = rowBytes - Math.min(rowBytes, rows * BYTES_OF_A_ROW);
        admission.giveBack(beyondOwn(takenBytes) - beyondOwn(takenBytes - spare));
        takenBytes -= spare;
    }

    void promise(final String durability) {
        response.getHeaders().put(DURABILITY_HEADER, durability);
    }

    /**
     * Sets the sequence in the answer's header. A client that requests this sequence later sees at least the same
     * state.
     */
    void appliedSequence(final long sequence) {
        response.getHeaders().put(SEQUENCE_HEADER, sequence);
    }

    void problem(final Problem problem) {
        if (problem.isOverload()) {
            metrics.onOverload();
        }
        if (problem.retryAfter() > 0) {
            response.getHeaders().put(HttpHeader.RETRY_AFTER, Integer.toString(problem.retryAfter()));
        }
        if (!isReading && hasBody()) { // Jetty closes the connection, and the client must not use it again
            response.getHeaders().put(HttpHeader.CONNECTION, "close");
        }
        if (problem.status() == HttpStatus.UNAUTHORIZED_401) {
            response.getHeaders().put(HttpHeader.WWW_AUTHENTICATE, "Bearer");
        }
        if (problem.allow() != null) {
            response.getHeaders().put(HttpHeader.ALLOW, problem.allow());
        }
        if (problem.leader() != null) {
            response.getHeaders().put(HttpHeader.LOCATION, problem.leader() + request.getHttpURI().getPathQuery());
        }
        if (problem.reached() >= 0) {
            appliedSequence(problem.reached());
        }
        final JsonBytes body = new JsonBytes(PROBLEM_BYTES);
        problem.write(body);
        send(problem.status(), Problem.CONTENT_TYPE, ByteBuffer.wrap(body.bytes(), 0, body.length()));
    }

    private boolean hasBody() {
        return request.getLength() > 0 || request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING);
    }

    void headers(final HttpFields fields) {
        response.getHeaders().add(fields);
    }

    /** Answers with status 200 and one line of JSON. */
    void send(final JsonBytes json) {
        json.newLine();
        send(HttpStatus.OK_200, JSON, ByteBuffer.wrap(json.bytes(), 0, json.length()));
    }

    void send(final int status, final String contentType, final ByteBuffer body) {
        metrics.onResponse(status);
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType);
        response.getHeaders().put(HttpHeader.CONTENT_LENGTH, body.remaining());
        response.getHeaders().put(NO_STORE);
        clients.awaitTransfer(connection());
        final int most = body.remaining() - OWN_BYTES;
        if (most <= 0) {
            finish(body);
            return;
        }
        final ByteBuffer rest = body.slice(body.position() + most, OWN_BYTES);
        response.write(false, body.limit(body.position() + most), Callback.from(() -> finish(rest), this::fail));
    }

    private void finish(final ByteBuffer rest) {
        leave();
        response.write(true, rest, Callback.from(() -> clients.awaitRequest(connection()), callback));
    }

    /** Ends the exchange without a response: the connection is closed, or Jetty sends the answer. */
    void fail(final Throwable failure) {
        leave();
        callback.failed(failure);
    }

    private void leave() {
        admission.giveBack(beyondOwn(takenBytes));
        takenBytes = 0;
        if (hasEntered) {
            admission.leave();
            hasEntered = false;
        }
    }

    private void refuse(final String what) {
        clients.makeRoom();
        problem(Problem.overloaded(what));
    }

    private Connection connection() {
        return request.getConnectionMetaData().getConnection();
    }

    private static long beyondOwn(final long bytes) {
        return Math.max(0, bytes - OWN_BYTES);
    }
}

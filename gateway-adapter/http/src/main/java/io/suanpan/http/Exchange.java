package io.suanpan.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.suanpan.access.AccessKey;
import io.suanpan.access.Admission;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * One request and its response. Releases the request's share of the limits before the last bytes of the response leave.
 * So a client that has its answer no longer sees its request among those in progress. One thread at a time uses it.
 */
final class Exchange {
    static final String JSON = "application/json";

    /** Bytes of each request that do not count against the limits, so that small requests are always accepted. */
    static final int OWN_BYTES = 4_096;

    private static final int HEAD_BYTES = 256;
    private static final int PROBLEM_BYTES = 512;

    /** A row as the ring has it, and as text. */
    private static final int BYTES_OF_A_ROW = RowMemory.ROW_BYTES + 592;

    private final HttpRequest request;
    private final String target;
    private final HttpConnection connection;
    private final Listener listener;
    private final Admission admission;
    private final StringBuilder answerHeaders = new StringBuilder(HEAD_BYTES);

    private AccessKey key;
    private long appliedSequence = -1;
    private boolean hasEntered;
    private boolean isAnswered;
    private long takenBytes;
    private long rowBytes;

    /** Work on a request. */
    interface Task {
        void run() throws IOException;
    }

    Exchange(final HttpRequest request, final HttpConnection connection, final Listener listener) {
        this.request = request;
        this.target = request.uri().startsWith("/") ? request.uri() : withoutHost(request);
        this.connection = connection;
        this.listener = listener;
        this.admission = listener.admission;
    }

    /** A proxy may send a whole URL. If its host is not that of the header, it stays, and is refused as a path. */
    private static String withoutHost(final HttpRequest request) {
        return request.uri().replaceFirst("(?i)^https?://" + Pattern.quote(request.headers().get(HttpHeaderNames.HOST, "")) + "/", "/");
    }

    String method() {
        return request.method().name();
    }

    /** Path and query, as the client wrote them. */
    String target() {
        return target;
    }

    String path() {
        final int end = target.indexOf('?');
        return end < 0 ? target : target.substring(0, end);
    }

    /** Text behind the question mark; null = there is no such mark. */
    String query() {
        final int mark = target.indexOf('?');
        return mark < 0 ? null : target.substring(mark + 1);
    }

    HttpHeaders headers() {
        return request.headers();
    }

    boolean isHttp10() {
        return request.protocolVersion().equals(HttpVersion.HTTP_1_0);
    }

    /** Announced length of the body; negative = it comes in chunks. */
    long bodyBytes() {
        return headers().contains(HttpHeaderNames.TRANSFER_ENCODING) ? -1 : HttpUtil.getContentLength(request, 0L);
    }

    HttpConnection connection() {
        return connection;
    }

    /** Key that came with the request; null = it needs none. */
    AccessKey key() {
        return key;
    }

    void key(final AccessKey value) {
        key = value;
    }

    /** Passes the body to a reader. Call it on the event loop, while it handles the head. */
    void readBody(final BodyReader reader) {
        connection.readBody(reader, HttpUtil.is100ContinueExpected(request));
    }

    /** Continues on the event loop of the connection. The task must be short, and must not wait. */
    void onLoop(final Task task) {
        connection.execute(() -> run(task));
    }

    /** Continues on a thread that may wait. */
    void onWorker(final Task task) {
        listener.workers.execute(() -> run(task));
    }

    private void run(final Task task) {
        try {
            task.run();
        } catch (final IOException | RuntimeException e) { // no other thread would answer
            fail(e);
        }
    }

    /** Counts a complete request against the limits. Refuses it if a limit is reached. */
    boolean enter() {
        hasEntered = admission.enter(1);
        if (!hasEntered) {
            problem(Problem.overloaded("there are already as many open requests as http.requests allows"));
        }
        return hasEntered;
    }

    /** Counts bytes against the limits. Refuses the request if a limit is reached. */
    boolean take(final long bytes) {
        if (!admission.take(beyondOwn(takenBytes + bytes) - beyondOwn(takenBytes))) {
            problem(Problem.overloaded("open requests and answers already have as many bytes as http.queued-bytes allows"));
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
        rowBytes = Math.min(rows * BYTES_OF_A_ROW, listener.context.queuedBytes() + OWN_BYTES - takenBytes);
        return take(rowBytes);
    }

    /** Releases the share of the limits for rows that the answer does not have. */
    void releaseSpareRows(final long rows) {
        final long spare = rowBytes - Math.min(rowBytes, rows * BYTES_OF_A_ROW);
        admission.giveBack(beyondOwn(takenBytes) - beyondOwn(takenBytes - spare));
        takenBytes -= spare;
    }

    void promise(final String durability) {
        header("X-Suanpan-Durability", durability);
    }

    /**
     * Sets the sequence in the answer's header. A client that requests this sequence later sees at least the same
     * state.
     */
    void appliedSequence(final long sequence) {
        appliedSequence = sequence;
    }

    /** Adds a header to the answer. The value must have no line break. */
    void header(final String name, final String value) {
        answerHeaders.append(name).append(": ").append(value).append("\r\n");
    }

    void problem(final Problem problem) {
        problem(problem, json -> {});
    }

    /** Answers with a problem that has further fields. */
    void problem(final Problem problem, final Consumer<JsonBytes> more) {
        if (problem.retryAfter() > 0) {
            header("Retry-After", Integer.toString(problem.retryAfter()));
        }
        if (problem.status() == HttpResponseStatus.UNAUTHORIZED.code()) {
            header("WWW-Authenticate", "Bearer");
        }
        if (problem.allow() != null) {
            header("Allow", problem.allow());
        }
        if (problem.leader() != null) {
            header("Location", problem.leader() + target);
        }
        if (problem.reached() >= 0) {
            appliedSequence(problem.reached());
        }
        final JsonBytes body = new JsonBytes(PROBLEM_BYTES);
        problem.write(body, more);
        answer(problem.status(), problem.isOverload(), Problem.CONTENT_TYPE, ByteBuffer.wrap(body.bytes(), 0, body.length()));
    }

    /** Answers that the node has failed, unless there is an answer already. */
    void fail(final Throwable failure) {
        problem(Problem.internalError(failure));
    }

    /** Answers with status 200 and one line of JSON. */
    void send(final JsonBytes json) {
        json.newLine();
        answer(200, false, JSON, ByteBuffer.wrap(json.bytes(), 0, json.length()));
    }

    void send(final HttpAnswer answer) {
        answer(answer.status(), false, answer.contentType(), ByteBuffer.wrap(answer.body()));
    }

    private void answer(final int status, final boolean isOverload, final String contentType, final ByteBuffer body) {
        if (isAnswered) { // the client would take a second answer for that of its next request
            return;
        }
        isAnswered = true;
        listener.handler().onResponse(status, isOverload);
        if (appliedSequence >= 0) {
            header("X-Applied-Sequence", Long.toString(appliedSequence));
        }
        final String head = "HTTP/1.1 " + status + ' ' + HttpResponseStatus.valueOf(status).reasonPhrase() + "\r\nDate: " + listener.date()
            + "\r\nContent-Type: " + contentType + "\r\nContent-Length: " + body.remaining() + "\r\nCache-Control: no-store\r\n"
            + answerHeaders;
        connection.execute(() -> connection.answer(head, method().equals("HEAD") ? body.limit(0) : body));
    }

    /** Releases the share of the limits. */
    void leave() {
        admission.giveBack(beyondOwn(takenBytes));
        takenBytes = 0;
        if (hasEntered) {
            admission.leave(1);
            hasEntered = false;
        }
    }

    private static long beyondOwn(final long bytes) {
        return Math.max(0, bytes - OWN_BYTES);
    }
}

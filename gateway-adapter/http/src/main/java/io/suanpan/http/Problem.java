package io.suanpan.http;

import io.suanpan.access.AccessKey;
import io.suanpan.access.Refusal;
import io.suanpan.engine.Node;
import io.suanpan.engine.host.BooksVerdict;
import io.suanpan.engine.keys.Bound;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.TextFault;
import java.util.function.Consumer;

/**
 * Problem that a request met, in the form of RFC 9457.
 *
 * @param status     HTTP status
 * @param name       last part of the type; stable, for programs
 * @param title      the same for all problems of the type
 * @param detail     description of this occurrence
 * @param applied    whether commands of the request were applied; null = the request had no commands
 * @param fault      member and rule of a request that cannot be parsed; null otherwise
 * @param retryAfter seconds after which a retry makes sense; 0 = none
 * @param allow      methods that the resource has; null unless the method was wrong
 * @param leader     address at which the leader answers; null = not relevant or not known
 * @param reached    sequence that the node has applied; negative = not relevant
 */
record Problem(
    int status, String name, String title, String detail, Applied applied, TextFault fault, int retryAfter, String allow, String leader,
    long reached) {

    static final String CONTENT_TYPE = "application/problem+json";

    private static final String OVERLOADED = "overloaded";
    private static final String FOREIGN = "A web page of another site sent the request";

    /** Effect of the commands of a request that has no results. */
    enum Applied {
        NO("no"),
        UNKNOWN("unknown");

        private final String text;

        Applied(final String text) {
            this.text = text;
        }
    }

    Problem(
        final int status, final String name, final String title, final String detail, final Applied applied, final TextFault fault,
        final int retryAfter, final String allow) {
        this(status, name, title, detail, applied, fault, retryAfter, allow, null, -1);
    }

    boolean isOverload() {
        return name.equals(OVERLOADED);
    }

    static Problem badInput(final TextFault fault) {
        return new Problem(400, "bad_input", "The request is invalid", fault.getMessage(), Applied.NO, fault, 0, null);
    }

    static Problem notFound(final String detail) {
        return new Problem(404, "not_found", "Not found", detail, null, null, 0, null);
    }

    static Problem methodNotAllowed(final String method, final String allow) {
        return new Problem(405, "method_not_allowed", "This path does not support the method",
            method + " is not allowed; use " + allow, Applied.NO, null, 0, allow);
    }

    static Problem bodyTooSlow() {
        return new Problem(408, "body_too_slow", "The body did not come in time",
            "it took longer than http.idle-timeout, or other requests needed its place; send it again on a new connection", Applied.NO,
            null, 0, null);
    }

    static Problem bodyTooLarge(final int limit) {
        return new Problem(413, "body_too_large", "The body is too large",
            "a body has at most " + limit + " bytes; split the work over several requests", Applied.NO, null, 0, null);
    }

    static Problem unsupportedMediaType() {
        return new Problem(415, "unsupported_media_type", "The type of the body is not supported",
            "send Content-Type: application/json, in UTF-8 and not encoded", Applied.NO, null, 0, null);
    }

    static Problem overloaded(final String what) {
        return new Problem(503, OVERLOADED, "The node is overloaded",
            what + "; nothing of this request was applied, send it again later", Applied.NO, null, 1, null);
    }

    static Problem readOnly(final String cause) {
        return new Problem(503, "read_only", "The node accepts no payments",
            cause + "; this request was not applied, but an earlier one with the same ids may have been; send it again later", Applied.NO,
            null, 1, null);
    }

    /** Of a request whose client has seen a state that the node does not have. */
    static Problem otherBooks(final BooksVerdict verdict, final String detail) {
        return verdict.stops()
            ? new Problem(409, verdict == BooksVerdict.FOREIGN ? "foreign_books" : "books_gone_back",
                "The books lack what the client has seen", detail, Applied.NO, null, 0, null)
            : new Problem(503, "sequence_not_reached", "The node has not applied this sequence yet", detail, Applied.NO, null, 1, null);
    }

    static Problem recallNeeded() {
        return new Problem(503, "recall_needed", "The node has lost this record",
            "its history is damaged; ask again when it is rebuilt", null, null, 1, null);
    }

    static Problem stopped(final Throwable fault) {
        return new Problem(503, "stopped", "The node accepts no commands",
            (fault == null ? "it is shutting down" : "it has stopped: " + Incident.describe(fault))
                + "; nothing of this request was applied",
            Applied.NO, null, 1, null);
    }

    static Problem notReady(final Throwable fault) {
        return new Problem(503, "not_ready", "The node accepts no commands",
            fault == null ? "it is starting or shutting down" : "it has stopped: " + Incident.describe(fault), null, null, 0, null);
    }

    static Problem notReady(final String obstacle) {
        return new Problem(503, "not_ready", "The node accepts no commands", obstacle, null, null, 0, null);
    }

    /** Of a request that the node's present rules do not know. */
    static Problem replaying() {
        return new Problem(503, "not_ready", "The node accepts no commands", Node.REPLAYING, Applied.NO, null, 1, null);
    }

    /** Of a request that only the leader answers. */
    static Problem misdirected(final String leader) {
        return new Problem(421, "not_the_leader", "Another node is the leader",
            "this node does not forward requests to the leader; send it to " + leader, Applied.NO, null, 0, null, leader, -1);
    }

    static Problem noLeader() {
        return new Problem(503, "no_leader", "There is no leader now",
            "an election is in progress, the leader cannot be reached, or this node is a standby; "
                + "nothing of this request was applied; send it again, or send it to another node",
            Applied.NO, null, 1, null);
    }

    /** Of the check that only the leader passes. */
    static Problem doesNotLead(final String leader) {
        return new Problem(503, "not_the_leader", "Another node is the leader",
            leader == null ? "this node is not the leader" : leader + " is the leader", null, null, 0, null, leader, -1);
    }

    static Problem notReached(final long sequence, final long reached) {
        return new Problem(503, "sequence_not_reached", "The node has not applied this sequence yet",
            "its last sequence is " + reached + ", not " + sequence + "; ask again, or ask another node", null, null, 1, null, null,
            reached);
    }

    static Problem unknownOutcome(final Throwable cause) {
        return new Problem(500, "unknown_outcome", "The outcome is unknown",
            "the commands may have been applied or not: " + Incident.describe(cause)
                + "; send them again with the same ids, so that nothing is applied twice",
            Applied.UNKNOWN, null, 0, null);
    }

    /** Problem for a path in another spelling than the only valid one. */
    static Problem badPath() {
        return new Problem(400, "bad_path", "The path has a form that is not supported",
            "write it without percent-encoding, path parameters, and empty or dot segments", Applied.NO, null, 0, null);
    }

    /** Problem for a path below the orders that names no call. */
    static Problem badOrderPath() {
        return new Problem(400, "bad_path", "The path names no call on an order",
            "write a / in a number as %2F, and let no proxy decode it; or send the call to /v1/commands", Applied.NO, null, 0, null);
    }

    /** Problem for a request under a name that this node does not know as its own. */
    static Problem unknownHost(final String host) {
        return new Problem(421, "unknown_host", "The node does not know this name as its own",
            "the request is for " + host + "; use the node's IP address, or add the name to http.names", Applied.NO, null, 0, null);
    }

    static Problem foreignOrigin(final String origin) {
        return new Problem(403, "foreign_origin", FOREIGN,
            "it is from " + origin + "; if that page may use this node, add it to http.origins",
            Applied.NO, null, 0, null);
    }

    /** Problem for a request of a page that the browser does not name, such as a link or an image. */
    static Problem foreignPage() {
        return new Problem(403, "foreign_origin", FOREIGN, "the browser does not say from which; enter the address yourself, "
            + "or let a page in http.origins fetch it", Applied.NO, null, 0, null);
    }

    /** Of a request whose key is not valid, or has too low a role. */
    static Problem locked(final Refusal refusal, final String detail) {
        if (refusal == Refusal.RATE_EXCEEDED) {
            return new Problem(429, refusal.text(), "The key has sent too many commands", detail, Applied.NO, null, 1, null);
        }
        final int status = switch (refusal) {
            case ROLE_TOO_LOW, OUT_OF_BOUNDS -> 403;
            case NO_ROOM_FOR_BOUNDS -> 413;
            default -> 401;
        };
        return new Problem(status, refusal.text(), "The key does not allow this request", detail, Applied.NO, null, 0, null);
    }

    /** Of a read outside the bounds of its key. */
    static Problem outOfBounds(final AccessKey key) {
        return outOfBounds(key, null);
    }

    /** The same with the bound that was passed; null = it is not known. */
    static Problem outOfBounds(final AccessKey key, final Bound passed) {
        return locked(Refusal.OUT_OF_BOUNDS,
            key.explain(Refusal.OUT_OF_BOUNDS, 0) + (passed == null ? "" : "; it passes " + passed.text()));
    }

    /** Of a fault while a request was handled: how far that had come is not known. */
    static Problem internalError(final Throwable cause) {
        return new Problem(500, "internal_error", "The node failed to answer", Incident.describe(cause), Applied.UNKNOWN, null, 0, null);
    }

    static Problem invalidHttp() {
        return new Problem(400, "http_400", "The request was refused",
            "the request line, a header or a chunk is not valid HTTP/1.1; each line must end with CRLF",
            Applied.NO, null, 0, null);
    }

    static Problem headTooLarge() {
        return new Problem(431, "http_431", "The request was refused",
            "request line and headers together are longer than http.header-bytes",
            Applied.NO, null, 0, null);
    }

    void write(final JsonBytes out, final Consumer<JsonBytes> more) {
        out.startObject()
            .name("type").text("urn:problem:suanpan:" + name)
            .name("title").text(title)
            .name("status").plain(status)
            .name("detail").escaped(detail);
        if (fault != null) {
            out.name("member").escaped(fault.member()).name("rule").escaped(fault.rule());
            if (fault.index() >= 0) {
                out.name("index").plain(fault.index());
            }
            if (fault.leg() > 0) {
                out.name("leg").plain(fault.leg());
            }
        }
        if (leader != null) {
            out.name("leader").escaped(leader);
        }
        if (reached >= 0) {
            out.name("applied_sequence").plain(reached);
        }
        if (applied != null) {
            out.name("applied").text(applied.text);
        }
        more.accept(out);
        out.endObject().newLine();
    }
}

package io.suanpan.client;

import io.suanpan.client.api.Internal;
import io.suanpan.client.link.Call;
import io.suanpan.client.link.DirectLink;
import io.suanpan.client.link.Link;
import io.suanpan.client.link.Seen;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;

/**
 * Client of a Suanpan node or cluster, or of an embedded node. Create one, and share it between all threads.
 *
 * <pre>{@code
 * SuanpanClient client = SuanpanClient.connect("127.0.0.1:8721");
 * Outcome paid = client.execute(Command.transfer().reference("ORDER-1")
 *     .debitAccountId(20040001).creditAccountId(20010001).amount(9_940).ledger(156).code(1));
 * switch (paid.status()) {
 *     case SUCCEEDED: ship(); break;
 *     case DECLINED: tell(paid.reason()); break;
 *     case NOT_APPLIED: tryLater(); break;
 *     case UNKNOWN: askAgainWithTheSameReference(); break;
 * }
 * }</pre>
 *
 * <p>Calls of many threads share one connection and travel together. If the connection breaks, the client connects to
 * the next node and sends the unanswered requests again with the same ids, until it has an answer or the deadline
 * passes. No payment is made twice by this.
 *
 * <p>The client remembers the ledger's identity and its newest answer. It {@linkplain #stopReason() stops} if a node has other books,
 * or has lost that answer.
 *
 * <p>The client has one daemon thread. Callers can be virtual threads.
 */
public final class SuanpanClient implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final Link link;
    private final long patienceNs;
    /** Least sequence of local reads; -1 = reads are not local. */
    private final long minSequence;
    private final Executor callbacks;

    SuanpanClient(final Link link) {
        this(link, DEADLINE.toNanos(), -1, ForkJoinPool.commonPool());
    }

    private SuanpanClient(final Link link, final long patienceNs, final long minSequence, final Executor callbacks) {
        this.link = link;
        this.patienceNs = patienceNs;
        this.minSequence = minSequence;
        this.callbacks = callbacks;
    }

    /**
     * Creates a client. It connects in the background, so the nodes may still be down.
     *
     * @param addresses {@code HOST:PORT} of the node's TCP port; of a cluster, of all members
     */
    public static SuanpanClient connect(final String... addresses) {
        return at(addresses).connect();
    }

    /**
     * Begins a client with a key: {@code SuanpanClient.at("10.0.0.1:8721").key(KEY).connect()}.
     *
     * @param addresses as in {@link #connect}
     */
    public static ClientBuilder at(final String... addresses) {
        return new ClientBuilder(addresses);
    }

    /** Creates a client of a node in this process. Programs get one from that node. */
    @Internal
    public static SuanpanClient inProcess(final DirectLink.Port port) {
        return new SuanpanClient(new DirectLink(port));
    }

    /**
     * Returns the same client with another deadline for its calls. The default is 10 seconds. Choose a long one: it makes
     * outcomes that are unknown rarer, and costs nothing while the node answers.
     */
    public SuanpanClient within(final Duration deadline) {
        return new SuanpanClient(link, deadline.toNanos(), minSequence, callbacks);
    }

    /**
     * Returns the same client with local reads: the connected node answers them from its own state, also a follower or a standby.
     * The answers include every payment that this client has made before, but may lack the newest of other clients.
     *
     * @param minSequence {@link Outcome#sequence()} of another client's payment that the answers must include; 0 = none
     */
    public SuanpanClient local(final long minSequence) {
        return new SuanpanClient(link, patienceNs, Layout.inRange("min_sequence", minSequence, 0, Long.MAX_VALUE), callbacks);
    }

    /**
     * Returns the same client, whose futures complete on the thread that has read the answer. That saves waking a thread of the common
     * pool. A callback must then be short, and must never wait, also not in {@link #execute}: no other answer is read meanwhile.
     */
    public SuanpanClient directCallbacks() {
        return new SuanpanClient(link, patienceNs, minSequence, Runnable::run);
    }

    /**
     * Sends a request and waits for its answer. Also waits if the thread is interrupted, because the request is on its way.
     *
     * @param <T>     type of the answer
     * @param request a {@link Command}, {@link Payment}, {@link Batch}, {@link Statement} or {@link Account#read}
     * @return the answer
     * @throws IllegalArgumentException if the request is malformed; names the field and the rule. Nothing was applied
     * @throws UnansweredException      if a read has no answer before the deadline. Other requests then have an
     *                                  {@link Outcome}
     */
    public <T> T execute(final Request<T> request) {
        try {
            return send(request, null).join();
        } catch (final CompletionException e) {
            if (e.getCause() instanceof IllegalArgumentException) {
                throw new IllegalArgumentException(e.getCause().getMessage(), e.getCause());
            }
            if (e.getCause() instanceof UnansweredException) {
                throw new UnansweredException((UnansweredException) e.getCause());
            }
            throw e;
        }
    }

    /**
     * Sends a request and does not wait.
     *
     * @param <T>     type of the answer
     * @param request as in {@link #execute}
     * @return completes on the common pool, with the answer or with an exception of {@link #execute}
     */
    public <T> CompletableFuture<T> submit(final Request<T> request) {
        return send(request, callbacks);
    }

    private <T> CompletableFuture<T> send(final Request<T> request, final Executor executor) {
        final boolean isLocal = minSequence >= 0 || (request.options() & Message.SEARCH) != 0;
        final long least = isLocal ? Math.max(minSequence, link.sequence()) : -1;
        final Call<T> call = new RequestCall<>(request, least, System.nanoTime() + patienceNs, executor);
        link.submit(call);
        return call.future;
    }

    /** Executes a batch, and fills a list with those of some accounts that the same request has read after it. */
    @Internal
    public List<Outcome> executeAndRead(final Batch batch, final List<Account> shown, final long... accountIds) {
        return execute(new BatchWithAccounts(batch, shown, accountIds));
    }

    /**
     * Identity of the ledger and the newest answer, as a short text. Store it, and pass it to {@link #expect} after your next start. Until
     * a node has confirmed an expected state, it is that state, so that a stopped client does not replace what you have stored.
     */
    public String seen() {
        return link.seen().toString();
    }

    /**
     * Makes all later calls wait until a node has confirmed a state. If its books lack that state, the client stops.
     *
     * @param seen value of {@link #seen()}, also of another client
     * @throws IllegalArgumentException if it is malformed
     */
    public void expect(final String seen) {
        link.expect(Seen.parse(seen));
    }

    /**
     * Reason why the client has stopped for good: the node's books are foreign, or have gone back. All calls then end at once with this
     * text, as {@link Outcome.Status#UNKNOWN} or with an {@link UnansweredException}. When the books are right again, create a new client.
     *
     * @return null = it has not stopped
     */
    public String stopReason() {
        return link.stopReason();
    }

    /**
     * Time of the ledger's last restore, in nanoseconds since 1970. A node names it for each new connection, so it is known after the
     * first answer.
     *
     * @return 0 = there was none
     */
    public long epochNs() {
        return link.epochNs();
    }

    /** Closes the client. Open calls end as unknown, so wait for them first. */
    @Override
    public void close() {
        link.close();
    }
}

package io.suanpan.feed.sink;

import io.suanpan.feed.format.Cursor;
import io.suanpan.feed.format.Parcel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Webhook: one request at a time, in order, and each event again until it is answered with a status of 200 to 299.
 *
 * <p>A receiver can refuse a large request in many ways: with any status, by closing the connection, or by taking too long. So arrays
 * shrink while they fail, and grow again while they succeed.
 */
public final class WebhookSink implements Sink {
    /** Pattern of the hosts that events reach without a network. */
    static final String LOOPBACK = "localhost|127(\\.\\d+){3}|\\[::1]";

    private static final Logger LOG = LoggerFactory.getLogger(WebhookSink.class);
    private static final long FIRST_PAUSE_MS = 200;
    private static final long MOST_PAUSE_MS = 60_000;
    private static final int GROW_AFTER = 32;
    private static final int GONE = 410;
    private static final int TOO_LARGE = 413;
    private static final int TOO_MANY_REQUESTS = 429;
    /** Statuses of a receiver that does not understand a body. */
    private static final Set<Integer> NOT_UNDERSTOOD = Set.of(400, 422);
    /** Statuses that say nothing about an event. A proxy gives 502 and 504 for a receiver that is down or slow. */
    private static final Set<Integer> NOT_AVAILABLE = Set.of(WebhookClient.Answer.UNREACHED, TOO_MANY_REQUESTS, 502, 503, 504);

    private final WebhookClient client;
    private final int batch;
    private final CursorFile cursor;
    private final RefusedEvents refused;
    private final List<Event> waiting = new ArrayList<>();

    /** Most events in the next request. */
    private int limit;
    /** Full requests that were taken since the limit has changed. */
    private int successes;

    private static final class Event {
        private final String id;
        private final byte[] json;

        private Event(final String id, final byte[] json) {
            this.id = id;
            this.json = json;
        }
    }

    /**
     * Creates a sink.
     *
     * @param batch most events in a request, as an array; 0 = one event, without an array
     */
    public WebhookSink(final WebhookClient client, final int batch, final CursorFile cursor, final RefusedEvents refused) {
        this.client = client;
        this.batch = batch;
        this.cursor = cursor;
        this.refused = refused;
        limit = Math.max(1, batch);
    }

    /**
     * Reads the address of a webhook, without connecting.
     *
     * @param isInsecure whether another machine may be reached without TLS
     * @throws IllegalArgumentException if the feed cannot use it
     */
    public static URI address(final String text, final boolean isInsecure) {
        final URI url;
        try {
            url = new URI(text);
        } catch (final URISyntaxException e) {
            throw new IllegalArgumentException("--to: is no URL: " + e.getReason(), e);
        }
        if (url.getHost() == null || url.getUserInfo() != null || url.getPort() > 0xFFFF) {
            throw new IllegalArgumentException("--to: must be https://HOST[:PORT]/PATH, without a user or password");
        }
        if (!url.getScheme().equals("https") && !isInsecure && !url.getHost().matches(LOOPBACK)) {
            throw new IllegalArgumentException("--to: anybody on the network could read these payments. Use https://, or add --insecure");
        }
        return url;
    }

    @Override
    public Cursor open(final boolean forgets) throws IOException {
        refused.count();
        return forgets ? null : cursor.read();
    }

    @Override
    public void send(final Parcel parcel) throws IOException, InterruptedException {
        for (int i = 0; i < parcel.count(); i++) {
            waiting.add(new Event(parcel.id(i), parcel.event(i)));
            while (waiting.size() >= limit) {
                deliver();
            }
        }
    }

    @Override
    public void commit(final Cursor place) throws IOException, InterruptedException {
        while (!waiting.isEmpty()) {
            deliver();
        }
        cursor.note(place);
    }

    @Override
    public void fsync() throws IOException {
        cursor.fsync();
    }

    /** Returns when the receiver has taken one request, with the first of the waiting events. */
    private void deliver() throws IOException, InterruptedException {
        final Backoff backoff = new Backoff("The webhook at " + client.host(), FIRST_PAUSE_MS, MOST_PAUSE_MS);
        for (boolean isRetry = false; !attempt(backoff, isRetry); isRetry = true) {
            cursor.fsync();
        }
        backoff.onSuccess();
        refused.onPassed();
    }

    /** Sends a request once. After a failure it prepares the next attempt, and returns false. */
    private boolean attempt(final Backoff backoff, final boolean isRetry) throws IOException, InterruptedException {
        final List<Event> events = waiting.subList(0, Math.min(limit, waiting.size()));
        final int count = events.size();
        final String lastId = events.get(count - 1).id;
        final byte[] body = body(events);
        final WebhookClient.Answer answer = client.post(batch == 0 ? lastId : events.get(0).id + '_' + lastId, body, isRetry);
        final int status = answer.status();
        if (answer.isSuccess() || (count == 1 && Cursor.isOfHeartbeat(lastId) && NOT_UNDERSTOOD.contains(status))) {
            if (!answer.isSuccess()) {
                LOG.warn("The webhook at {} has refused a heartbeat with {}. --heartbeat 0 sends none", client.host(), answer.text());
            }
            if (count == limit && limit < batch && ++successes == GROW_AFTER) {
                resize(Math.min(batch, 2 * limit));
            }
            events.clear();
            cursor.note(Cursor.parse(lastId));
            return true;
        }
        if (status == GONE) {
            throw new IOException("the webhook at " + client.host() + " has answered 410: it wants no more events");
        }
        if (count == 1 && !NOT_AVAILABLE.contains(status) && refused.onRefused(lastId, events.get(0).json, answer.text())) {
            events.clear();
            cursor.note(Cursor.parse(lastId));
            return true;
        }
        if (count > 1 && (status == TOO_LARGE || (isRetry && status != TOO_MANY_REQUESTS && status != WebhookClient.Answer.UNREACHED))) {
            resize(count / 2);
        }
        final String failure = answer.text() + ", for " + (count > 1 ? count + " events" : "the event " + lastId) + " of " + body.length
            + " bytes";
        if (status == TOO_LARGE && count > 1 && answer.askedPauseMs() == 0) {
            LOG.info("The webhook at {} gets smaller arrays after {}", client.host(), failure);
        } else {
            backoff.await(failure + (status == TOO_LARGE ? ". Increase the receiver's limit for bodies" : ""), answer.askedPauseMs());
        }
        return false;
    }

    private void resize(final int events) {
        limit = events;
        successes = 0;
    }

    private byte[] body(final List<Event> events) {
        if (batch == 0) {
            return events.get(0).json;
        }
        final ByteArrayOutputStream array = new ByteArrayOutputStream();
        for (final Event event : events) {
            array.write(array.size() == 0 ? '[' : ',');
            array.writeBytes(event.json);
        }
        array.write(']');
        return array.toByteArray();
    }

    @Override
    public void close() {
        // The client's threads end when nothing refers to it.
    }
}

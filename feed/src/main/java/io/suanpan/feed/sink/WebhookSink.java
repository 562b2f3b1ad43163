package io.suanpan.feed.sink;

import io.suanpan.feed.format.Cursor;
import io.suanpan.feed.format.Parcel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/** Webhook: one request at a time, in order, and each again until it is answered with a status of 200 to 299. */
public final class WebhookSink implements Sink {
    private static final long TIMEOUT_S = 30;
    private static final long FIRST_PAUSE_MS = 200;
    private static final long MOST_PAUSE_MS = 60_000;
    private static final long MOST_ASKED_S = 3_600;
    private static final int GONE = 410;

    private final URI url;
    private final WebhookSigner signer;
    private final int batch;
    private final CursorFile cursor;
    private final HttpClient client;
    /** Events of the next request. */
    private final List<byte[]> waiting = new ArrayList<>();

    private String firstId;
    private String lastId;

    /**
     * Creates a sink.
     *
     * @param trust certificates that the receiver may have; null = those that Java trusts
     * @param batch most events in a request, as an array; 0 = one event, without an array
     */
    public WebhookSink(final URI url, final WebhookSigner signer, final SSLContext trust, final int batch, final CursorFile cursor) {
        this.url = url;
        this.signer = signer;
        this.batch = batch;
        this.cursor = cursor;
        final HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        client = (trust == null ? builder : builder.sslContext(trust)).build();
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
        if (!url.getScheme().equals("https") && !isInsecure && !url.getHost().matches("localhost|127(\\.\\d+){3}|\\[::1]")) {
            throw new IllegalArgumentException("--to: anybody on the network could read these payments. Use https://, or add --insecure");
        }
        return url;
    }

    @Override
    public Cursor open(final boolean forgets) throws IOException {
        return forgets ? null : cursor.read();
    }

    @Override
    public void send(final Parcel parcel) throws IOException, InterruptedException {
        for (int i = 0; i < parcel.count(); i++) {
            lastId = parcel.id(i);
            firstId = waiting.isEmpty() ? lastId : firstId;
            waiting.add(parcel.event(i));
            if (waiting.size() >= batch) {
                deliver();
            }
        }
    }

    @Override
    public void commit(final Cursor place) throws IOException, InterruptedException {
        if (!waiting.isEmpty()) {
            deliver();
        }
        cursor.note(place);
    }

    @Override
    public void force() throws IOException {
        cursor.force();
    }

    private void deliver() throws IOException, InterruptedException {
        final String id = batch == 0 ? lastId : firstId + '_' + lastId;
        final byte[] body = body();
        final Backoff backoff = new Backoff("The webhook at " + url.getHost(), FIRST_PAUSE_MS, MOST_PAUSE_MS);
        while (!attempt(id, body, backoff)) {
            cursor.force();
        }
        backoff.onSuccess();
        waiting.clear();
        cursor.note(Cursor.parse(lastId));
    }

    private byte[] body() {
        if (batch == 0) {
            return waiting.get(0);
        }
        final ByteArrayOutputStream array = new ByteArrayOutputStream();
        for (final byte[] event : waiting) {
            array.write(array.size() == 0 ? '[' : ',');
            array.writeBytes(event);
        }
        array.write(']');
        return array.toByteArray();
    }

    /** Sends a request once. After a failure it pauses, and returns false. */
    private boolean attempt(final String id, final byte[] body, final Backoff backoff) throws IOException, InterruptedException {
        final long nowS = Instant.now().getEpochSecond();
        final CompletableFuture<HttpResponse<Void>> exchange = client.sendAsync(HttpRequest.newBuilder(url)
            .header("Content-Type", "application/json").header("webhook-id", id).header("webhook-timestamp", Long.toString(nowS))
            .header("webhook-signature", signer.sign(id, nowS, body)).POST(HttpRequest.BodyPublishers.ofByteArray(body)).build(),
            HttpResponse.BodyHandlers.discarding());
        try {
            final HttpResponse<Void> answer = exchange.get(TIMEOUT_S, TimeUnit.SECONDS);
            if (answer.statusCode() / 100 == 2) {
                return true;
            }
            if (answer.statusCode() == GONE) {
                throw new IOException("the webhook at " + url.getHost() + " has answered 410: it wants no more events");
            }
            backoff.await("status " + answer.statusCode(), askedPauseMs(answer));
        } catch (final ExecutionException e) {
            backoff.await(Backoff.text(e.getCause()), 0);
        } catch (final TimeoutException e) {
            exchange.cancel(true);
            backoff.await("no answer within " + TIMEOUT_S + " s", 0);
        }
        return false;
    }

    private static long askedPauseMs(final HttpResponse<Void> answer) {
        return answer.headers().firstValue("Retry-After").filter(text -> text.matches("\\d{1,9}"))
            .map(text -> TimeUnit.SECONDS.toMillis(Math.min(MOST_ASKED_S, Long.parseLong(text)))).orElse(0L);
    }

    @Override
    public void close() {
        // The client's threads end when nothing refers to it.
    }
}

package io.suanpan.feed.sink;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/** Sends signed requests to a webhook. Only the head of an answer counts: its body may be broken, or never end. Single thread. */
public final class WebhookClient {
    private static final long TIMEOUT_S = 30;
    /** Time for the body of an answer. The connection can be used again only after a whole one. */
    private static final long BODY_MS = 200;
    private static final long MOST_ASKED_S = 3_600;
    private static final int NO_CONTENT = 204;
    private static final int TEMPORARY_REDIRECT = 307;
    private static final int PERMANENT_REDIRECT = 308;
    /** Java's client shows a 204 that announces a body only as a failure with these words. */
    private static final String NO_CONTENT_WITH_BODY = "unexpected content length header with 204 response";

    private final URI url;
    private final WebhookSigner signer;
    private final WebhookHeaders headers;
    private final HttpClient client;

    /**
     * End of one attempt.
     *
     * @param status       that of HTTP, {@link #UNREACHED} or {@link #UNANSWERED}
     * @param askedPauseMs least pause before the next attempt
     */
    record Answer(int status, String text, long askedPauseMs) {
        static final int UNREACHED = -1;
        static final int UNANSWERED = 0;

        boolean isSuccess() {
            return status / 100 == 2;
        }
    }

    /**
     * Creates a client. Its threads end when nothing refers to it.
     *
     * @param trust certificates that the receiver may have; null = those that Java trusts
     */
    public WebhookClient(final URI url, final WebhookSigner signer, final WebhookHeaders headers, final SSLContext trust) {
        this.url = url;
        this.signer = signer;
        this.headers = headers;
        final HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        client = (trust == null ? builder : builder.sslContext(trust)).build();
    }

    String host() {
        return url.getHost();
    }

    /** Makes one attempt. */
    Answer post(final String id, final byte[] body, final boolean isRetry) throws InterruptedException {
        if (isRetry) {
            headers.reload();
        }
        final long nowS = Instant.now().getEpochSecond();
        final HttpRequest.Builder request = headers.request().header("Content-Type", "application/json").header("webhook-id", id)
            .header("webhook-timestamp", Long.toString(nowS)).header("webhook-signature", signer.sign(id, nowS, body))
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        try {
            final HttpResponse.ResponseInfo first = exchange(request.uri(url).build());
            final URI moved = redirect(first);
            final HttpResponse.ResponseInfo head = moved == null ? first : exchange(request.uri(moved).build());
            return new Answer(head.statusCode(), "status " + head.statusCode(), askedPauseMs(head.headers()));
        } catch (final ExecutionException e) {
            final String text = Backoff.text(e.getCause());
            final int failure = e.getCause() instanceof ConnectException ? Answer.UNREACHED : Answer.UNANSWERED;
            return new Answer(text.contains(NO_CONTENT_WITH_BODY) ? NO_CONTENT : failure, text, 0);
        } catch (final TimeoutException e) {
            return new Answer(Answer.UNANSWERED, "no answer within " + TIMEOUT_S + " s", 0);
        }
    }

    private HttpResponse.ResponseInfo exchange(final HttpRequest request)
        throws InterruptedException, ExecutionException, TimeoutException {
        final CompletableFuture<HttpResponse.ResponseInfo> head = new CompletableFuture<>();
        final CompletableFuture<HttpResponse<Void>> whole = client.sendAsync(request, info -> {
            head.complete(info);
            return HttpResponse.BodySubscribers.discarding();
        });
        final Future<Boolean> ended = whole.handle((answer, failure) -> failure != null && head.completeExceptionally(failure));
        try {
            head.get(TIMEOUT_S, TimeUnit.SECONDS);
            ended.get(BODY_MS, TimeUnit.MILLISECONDS);
        } catch (final TimeoutException e) {
            final boolean hasHead = head.isDone();
            whole.cancel(true);
            if (!hasHead) {
                throw e;
            }
        }
        return head.get();
    }

    /** Target of a redirect that keeps the POST; null = none. Payments and secrets must not go to another server. */
    private URI redirect(final HttpResponse.ResponseInfo head) {
        if (head.statusCode() != TEMPORARY_REDIRECT && head.statusCode() != PERMANENT_REDIRECT) {
            return null;
        }
        try {
            return head.headers().firstValue("Location").map(url::resolve)
                .filter(to -> url.getScheme().equals(to.getScheme()) && url.getRawAuthority().equalsIgnoreCase(to.getRawAuthority()))
                .orElse(null);
        } catch (final IllegalArgumentException e) {
            return null;
        }
    }

    private static long askedPauseMs(final HttpHeaders answer) {
        return answer.firstValue("Retry-After").filter(text -> text.matches("\\d{1,9}"))
            .map(text -> TimeUnit.SECONDS.toMillis(Math.min(MOST_ASKED_S, Long.parseLong(text)))).orElse(0L);
    }
}

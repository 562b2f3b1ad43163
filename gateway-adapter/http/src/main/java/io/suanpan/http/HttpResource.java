package io.suanpan.http;

import io.suanpan.engine.acts.Act;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Resource of the node that the HTTP server offers at a path. A GET shows it; a POST makes it act. */
public interface HttpResource {
    /** Answers a GET. Called on one of the server's threads; must return quickly. */
    HttpAnswer look();

    /** Answers a GET that may have to wait. Called on one of the server's threads, and must not block it. */
    default CompletableFuture<HttpAnswer> lookLater() {
        return CompletableFuture.completedFuture(look());
    }

    /** As {@link #lookLater}, for a restricted key. Most paths refuse such a key before. */
    default CompletableFuture<HttpAnswer> lookWithinBounds() {
        return lookLater();
    }

    /**
     * Answers a GET of a path below the resource's. Called on one of the server's threads; must return quickly.
     *
     * @param below the path after that of the resource and a slash
     * @return null = there is nothing at this path
     */
    default HttpAnswer look(final String below) {
        return null;
    }

    /**
     * Answers a POST. Called on one of the server's threads, and must not block it. By default it answers like a GET.
     *
     * @param query    the part of the URL after the question mark; null = there is none
     * @param whenDone receives the answer, once, on any thread
     */
    default void act(final String query, final Consumer<HttpAnswer> whenDone) {
        whenDone.accept(look());
    }

    /** Act that a POST with this query asks for, for the journal; null = it changes nothing. */
    default Act actOf(final String query) {
        return null;
    }
}

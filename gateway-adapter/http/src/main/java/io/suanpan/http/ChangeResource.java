package io.suanpan.http;

import io.suanpan.engine.acts.Act;
import io.suanpan.text.JsonBytes;
import java.util.function.Consumer;

/**
 * Resource with which an operator changes the ledger itself, such as its sizes or its rules. GET shows the state. POST makes the
 * change on a thread of its own, or only checks whether this node could follow it. Its answer has the outcome and the state.
 *
 * @param <R> request in the query of a POST
 */
public abstract class ChangeResource<R> implements HttpResource {
    /** Beginning of the reason in an answer that cannot say whether the change was made. */
    public static final String UNKNOWN = "the outcome is unknown";

    private final String adviceIfUnknown;

    protected ChangeResource(final String adviceIfUnknown) {
        this.adviceIfUnknown = adviceIfUnknown;
    }

    /**
     * Reads a query; null = there is none.
     *
     * @throws IllegalArgumentException if it is malformed; names the parameter and the rule
     */
    protected abstract R request(String query);

    /** Act that the journal notes for a request; null = none. */
    protected abstract Act actFor(R request);

    /**
     * Does what a request asks for, and returns the outcome.
     *
     * @throws RefusedActException if nothing was done
     */
    protected abstract String change(R request);

    /** Writes the members that show the state. */
    protected abstract void write(JsonBytes json);

    @Override
    public final HttpAnswer look() {
        return HttpAnswer.of(200, this::write);
    }

    @Override
    public final Act actOf(final String query) {
        try {
            return actFor(request(query));
        } catch (final IllegalArgumentException e) {
            return null; // the answer names the fault
        }
    }

    @Override
    public void act(final String query, final Consumer<HttpAnswer> whenDone) {
        Thread.ofPlatform().name("suanpan-change").daemon().start(() -> whenDone.accept(answer(query))); // a change can wait for long
    }

    /** Does what a POST with a query asks for, and returns when it is done. */
    public final HttpAnswer answer(final String query) {
        try {
            return HttpAnswer.ofOutcome(200, change(request(query)), null, this::write);
        } catch (final IllegalArgumentException e) {
            return HttpAnswer.ofOutcome(400, "refused", e.getMessage(), this::write);
        } catch (final RefusedActException e) {
            return HttpAnswer.ofOutcome(409, "refused", e.getMessage(), this::write);
        } catch (final RuntimeException e) {
            return HttpAnswer.ofOutcome(409, "unknown", UNKNOWN + ": " + Incident.describe(e) + ". " + adviceIfUnknown, this::write);
        }
    }
}

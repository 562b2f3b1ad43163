package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * Commands and payments that are sent together. They do not depend on each other: each has an outcome of its own, in
 * the same order. A batch costs the node much less than the same commands one by one.
 */
public final class Batch extends Request<List<Outcome>> {
    private final List<Request<Outcome>> requests;

    /** Creates an empty batch. */
    public Batch() {
        requests = new ArrayList<>();
    }

    private Batch(final int room) {
        requests = new ArrayList<>(room);
    }

    /** Adds a command or a payment. A batch has up to 8,190 commands, legs, references, numbers and parties. */
    public Batch add(final Request<Outcome> request) {
        requests.add(request);
        return this;
    }

    @Override
    int commands() {
        int sum = 0;
        for (final Request<Outcome> request : requests) {
            sum += request.commands();
        }
        return sum;
    }

    @Override
    int references() {
        int sum = 0;
        for (final Request<Outcome> request : requests) {
            sum += request.references();
        }
        return sum;
    }

    @Override
    Batch asSent() {
        final Batch copy = new Batch(requests.size());
        requests.forEach(request -> copy.add(request.asSent()));
        return copy;
    }

    @Override
    void write(final Message message) {
        for (final Request<Outcome> request : requests) {
            request.write(message);
        }
    }

    @Override
    List<Outcome> read(final Answer answer, final int first, final boolean wasLost) {
        final List<Outcome> outcomes = new ArrayList<>(requests.size());
        int next = first;
        for (final Request<Outcome> request : requests) {
            outcomes.add(request.read(answer, next, wasLost));
            next += request.commands();
        }
        return outcomes;
    }

    @Override
    List<Outcome> missing(final Message sent, final int first, final boolean isUnknown, final String why) {
        final List<Outcome> outcomes = new ArrayList<>(requests.size());
        int next = first;
        for (final Request<Outcome> request : requests) {
            outcomes.add(request.missing(sent, next, isUnknown, why));
            next += request.commands();
        }
        return outcomes;
    }
}

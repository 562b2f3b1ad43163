package io.suanpan.tcp;

import io.suanpan.client.Coordinator;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** Coordinator in memory. A test can begin a transaction, and make its second phase by hand. */
final class StubCoordinator implements Coordinator {
    private static final ThreadLocal<String> XID = new ThreadLocal<>();
    private static final ThreadLocal<List<String>> ENLISTED = new ThreadLocal<>();

    final AtomicInteger branches = new AtomicInteger();
    volatile Participant participant;
    volatile boolean isDown;
    /** Whether each branch is cancelled before its try, as after a timeout. */
    volatile boolean cancelsAtOnce;

    /** Runs work in a transaction that stays undecided, and returns its branches. */
    List<String> tryOnly(final Runnable work) {
        return tryOnly(work, new ArrayList<>());
    }

    private List<String> tryOnly(final Runnable work, final List<String> texts) {
        XID.set(UUID.randomUUID().toString());
        ENLISTED.set(texts);
        try {
            work.run();
        } finally {
            XID.remove();
        }
        return texts;
    }

    @Override
    public String current() {
        return XID.get();
    }

    @Override
    public void run(final String name, final Runnable work) {
        if (isDown) {
            throw new IllegalStateException("no connection");
        }
        final List<String> texts = new ArrayList<>();
        try {
            tryOnly(work, texts);
        } catch (final RuntimeException e) {
            texts.forEach(participant::cancel);
            throw e;
        }
        texts.forEach(participant::confirm);
    }

    @Override
    public void enlist(final String resource, final String branch) {
        branches.incrementAndGet();
        ENLISTED.get().add(branch);
        if (cancelsAtOnce) {
            participant.cancel(branch);
        }
    }

    @Override
    public void rollBack(final String transaction) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void serve(final String resource, final Participant value) {
        participant = value;
    }
}

package io.suanpan.replication.service;

import io.suanpan.replication.wire.IngressMessage;

/** Bounds of the batches in one message, as indexes of its frames. One thread; allocates nothing after construction. */
final class MessageBatches {
    private final int[] starts = new int[IngressMessage.MAX_COMMANDS + 1];
    private final int[] firstReferences = new int[IngressMessage.MAX_COMMANDS];
    private int count;
    private int references;

    void clear() {
        count = 0;
        references = 0;
    }

    /** Adds the next batch, which ends before a frame and has a number of references as its last frames. */
    void add(final int end, final int attached) {
        firstReferences[count] = end - attached;
        references += attached;
        starts[++count] = end;
    }

    int count() {
        return count;
    }

    /** Number of references in all batches. */
    int references() {
        return references;
    }

    /** First frame of a batch; for {@link #count}, the end of the message. */
    int start(final int batch) {
        return starts[batch];
    }

    /** Frame behind the commands of a batch. */
    int firstReference(final int batch) {
        return firstReferences[batch];
    }
}

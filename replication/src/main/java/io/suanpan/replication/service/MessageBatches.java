package io.suanpan.replication.service;

/** Bounds of the batches in one message, as indexes of its frames. One thread; allocates nothing after construction. */
final class MessageBatches {
    private final int[] starts;
    private final int[] firstReferences;
    private int count;
    private int references;

    MessageBatches(final int frames) {
        starts = new int[frames + 1];
        firstReferences = new int[frames];
    }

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

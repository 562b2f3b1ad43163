package io.suanpan.node.exec;

import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.text.TextLine;
import java.util.concurrent.locks.LockSupport;

/** Answer to one line of a script. The egress thread completes it once; then the writer's thread reads it. */
final class LineAnswer implements ResultHandler {
    private final TextLine line;
    private final long lineNumber;
    private final int count;
    private final long mostRows;
    private final Thread reader;
    private ResultBatch results = new ResultBatch();
    private Throwable unknown;
    private volatile boolean complete;

    LineAnswer(final TextLine line, final long lineNumber, final int count, final long mostRows, final Thread reader) {
        this.line = line;
        this.lineNumber = lineNumber;
        this.count = count;
        this.mostRows = mostRows;
        this.reader = reader;
        this.complete = count == 0;
    }

    @Override
    public void onResults(final ResultBatch batch) {
        results = batch.copy();
        complete();
    }

    @Override
    public void onUnknown(final Throwable cause) {
        unknown = cause;
        complete();
    }

    TextLine line() {
        return line;
    }

    long lineNumber() {
        return lineNumber;
    }

    /** Number of commands in the line. */
    int count() {
        return count;
    }

    /** Largest number of rows that the answer can have. */
    long mostRows() {
        return mostRows;
    }

    boolean isComplete() {
        return complete;
    }

    /** Waits until the answer is complete. Only for the writer's thread. */
    void await() throws InterruptedException {
        while (!complete) {
            LockSupport.park(this);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    /** Reason for an unknown outcome; null = there are results. */
    Throwable unknown() {
        return unknown;
    }

    /** Results of a complete answer; none if the line has no commands or its outcome is unknown. */
    ResultBatch results() {
        return results;
    }

    private void complete() {
        complete = true;
        LockSupport.unpark(reader);
    }
}

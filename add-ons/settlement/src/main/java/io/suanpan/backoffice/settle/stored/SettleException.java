package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.input.ExplainedException;
import java.time.LocalDate;

/** Thrown when a settlement cannot go on. Nothing is lost, and the command can be repeated. The message names the cause and the fix. */
public final class SettleException extends ExplainedException {
    private static final long serialVersionUID = 1L;

    private final LocalDate unfinished;

    public SettleException(final String message) {
        this(message, null, null);
    }

    public SettleException(final String message, final LocalDate unfinished, final Throwable cause) {
        super(message, cause);
        this.unfinished = unfinished;
    }

    /** Earlier book date whose settlement must be finished first; null = the cause is another. */
    public LocalDate unfinished() {
        return unfinished;
    }
}

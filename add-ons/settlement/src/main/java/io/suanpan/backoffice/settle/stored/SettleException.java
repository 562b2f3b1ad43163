package io.suanpan.backoffice.settle.stored;

import io.suanpan.input.file.ExplainedException;

/** Thrown when a settlement cannot go on. Nothing is lost, and the command can be repeated. The message names the cause and the fix. */
public final class SettleException extends ExplainedException {
    private static final long serialVersionUID = 1L;

    public SettleException(final String message) {
        this(message, null);
    }

    public SettleException(final String message, final Throwable cause) {
        super(message, cause);
    }
}

package io.suanpan.node.rules;

/** Thrown when the rules stay as they are. The message names the reason and the next step. */
public final class UpgradeRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. */
    public UpgradeRefusedException(final String message) {
        super(message);
    }
}

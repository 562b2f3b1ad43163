package io.suanpan.engine.command;

/** Thrown when a journal, a snapshot or a cluster follows rules that this build does not support. Nothing is damaged. */
public final class UnknownRulesException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param number version that the data follows
     */
    public UnknownRulesException(final long number) {
        super("the ledger follows version " + number + " of the rules, and this build supports versions " + RulesVersion.OLDEST.number()
            + " to " + RulesVersion.NEWEST.number() + ". Nothing is damaged. Use a build that supports version " + number);
    }
}

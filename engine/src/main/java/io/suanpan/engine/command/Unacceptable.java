package io.suanpan.engine.command;

import org.agrona.concurrent.UnsafeBuffer;

/** Finds commands that are well-formed, but that a node does not take from a client. Allocates only the text. */
public final class Unacceptable {
    private Unacceptable() {}

    /** Rule that the first such command breaks, with its index; null = there is none. */
    public static String text(final CommandBatch batch, final RulesVersion rules) {
        final UnsafeBuffer buffer = batch.buffer();
        for (int i = 0; i < batch.count(); i++) {
            final int offset = i << CommandFrame.SHIFT;
            if (DayCuts.isBeyondLastDate(buffer, offset)) {
                return "command " + i + ": bookDate: must be 9999-12-31 or earlier, in days since 1970-01-01";
            }
            final Operation operation = Operation.ofNumber(CommandFrame.operation(buffer, offset));
            if (operation != null
                && (!rules.accepts(buffer, offset) || (!operation.isOfNodes() && (rules.operations() & 1 << operation.number()) == 0))) {
                return operation.text() + ": the operation or one of its members needs newer rules than version " + rules.number()
                    + ", which the ledger follows. Run: suanpan upgrade";
            }
        }
        return null;
    }
}

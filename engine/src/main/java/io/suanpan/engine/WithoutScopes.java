package io.suanpan.engine;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.ResultHandler;

/** Handler of a program that reads records. The node's own ports find an order's scope in the place of user data; programs get zeros. */
record WithoutScopes(ResultHandler target) implements ResultHandler {
    /** Operations whose answers can have a scope, as bits. */
    static final int READS = 1 << Operation.LOOKUP_TRANSFER.number() | 1 << Operation.ACCOUNT_TRANSFERS.number()
        | 1 << Operation.ACCOUNT_BALANCES.number();

    @Override
    public void onResults(final ResultBatch results) {
        results.clearScopes();
        target.onResults(results);
    }

    @Override
    public void onUnknown(final Throwable cause) {
        target.onUnknown(cause);
    }
}

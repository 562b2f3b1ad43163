package io.suanpan.backoffice.settle;

import java.io.IOException;
import java.util.function.Consumer;

/** Lists of a node's accounts, which only its HTTP port has. */
@FunctionalInterface
public interface AccountLists {
    /**
     * Passes on the ids of the accounts of a code whose balance is not zero, some thousand at a time. An account that changes meanwhile
     * can come twice.
     *
     * @param onlyInDebit whether accounts may be left out unless their debits exceed their credits
     */
    void read(int ledger, int code, boolean onlyInDebit, Consumer<long[]> ids) throws IOException;
}

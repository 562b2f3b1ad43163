package io.suanpan.client;

/** Receiver of the faults and the progress of a {@link WalletImport}. It is called on the thread that calls the import. */
public interface ImportListener {
    /** Step after the check. */
    enum Step {
        /** The import opens accounts and books their balances. */
        BOOKING,
        /** The import reads every wallet again. */
        COMPARING
    }

    /**
     * Called for each fault that the check finds, and for each difference at the end.
     *
     * @param row  row of the wallet; 0 = the fault belongs to the whole import
     * @param text rule and cure, for people
     */
    void onFault(long row, String text);

    /** Called after each thousand wallets. */
    default void onProgress(final Step step, final long done, final long all) {}

    /** Name of a row in the text of a fault. */
    default String place(final long row) {
        return "row " + row;
    }
}

package io.suanpan.benchmarks.load;

/**
 * Accounts of a run.
 *
 * @param accounts number of accounts, with ids from 1 to this number
 */
public record Population(int accounts) {
    /** The ledger of all accounts, ISO 4217 for the yuan. */
    public static final int LEDGER = 156;
    /** The code of all accounts. */
    public static final int ACCOUNT_CODE = 1001;
    /** The code of all transfers. */
    public static final int TRANSFER_CODE = 1;
    /** Credit limit of the accounts that can pay, in minor units. Each debit is compared with it, and none exceeds it. */
    static final long CREDIT_LIMIT = 1L << 52;
}

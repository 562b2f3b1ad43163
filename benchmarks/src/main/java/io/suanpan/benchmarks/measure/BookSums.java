package io.suanpan.benchmarks.measure;

import io.suanpan.benchmarks.load.AnswerListener;
import io.suanpan.benchmarks.load.Books;
import io.suanpan.benchmarks.load.Flight;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.sbe.AccountResultDecoder;
import io.suanpan.engine.sums.BalanceSums;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sums of the balances of all accounts, by ledger. The egress thread writes them; read them after all answers have
 * arrived.
 */
public final class BookSums implements AnswerListener {
    private final Map<Long, BalanceSums> ledgers = new TreeMap<>();
    private long accounts;
    private long versions;
    private long fingerprint;
    private Throwable unknownCause;

    @Override
    public void onAnswer(final Flight flight, final ResultBatch results) {
        for (int i = 0; i < results.count(); i++) {
            if (results.resultCode(i) == ResultCode.OK.number()) {
                final AccountResultDecoder account = results.account(i);
                ledgers.computeIfAbsent(account.ledger(), number -> new BalanceSums())
                    .add(account.debitsPending(), account.debitsPosted(), account.creditsPending(), account.creditsPosted());
                versions += account.version();
                fingerprint += Books.fingerprint(account.accountId(), account.debitsPosted(), account.creditsPosted(),
                    account.debitsPending(),
                    account.creditsPending());
                accounts++;
            }
        }
    }

    @Override
    public void onUnknown(final Flight flight, final Throwable cause) {
        unknownCause = cause;
    }

    /** Accounts that were found. */
    public long accounts() {
        return accounts;
    }

    /** The sums, by number of the ledger. */
    public Map<Long, BalanceSums> ledgers() {
        return ledgers;
    }

    /** Sum of all posted debits of all ledgers, in minor units. */
    public long debitsPosted() {
        return ledgers.values().stream().map(BalanceSums::debitsPosted).reduce(BigInteger.ZERO, BigInteger::add).longValueExact();
    }

    /** Sum of the versions of all accounts, which count their postings; negative = the accounts have none. */
    public long versions() {
        return versions;
    }

    /** Sum of the fingerprints of all accounts, as {@link Books} has it. */
    public long fingerprint() {
        return fingerprint;
    }

    /** Reason why a read has an unknown outcome; null = none has. */
    public Throwable unknownCause() {
        return unknownCause;
    }
}

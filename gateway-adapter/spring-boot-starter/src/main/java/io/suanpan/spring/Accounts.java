package io.suanpan.spring;

import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Request;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.UnansweredException;
import java.util.List;

/** Opens and reads the accounts of wallets. Thread-safe. */
final class Accounts {
    private final SuanpanClient client;

    Accounts(final SuanpanClient client) {
        this.client = client;
    }

    /** Reads before it opens, because the ledger refuses to open an account again that an operator has frozen. */
    void open(final Wallet wallet) {
        final Wallet[] owners = {wallet, wallet, wallet.outside()};
        final long[] ids = {wallet.accountId(), wallet.frozenAccountId(), owners[2].accountId()};
        final List<Account> found = read(Account.readAll(ids));
        final Batch missing = new Batch();
        for (int i = 0; i < ids.length; i++) {
            if (found.get(i) == null) {
                final Command open = Command.openAccount(ids[i]).ledger(wallet.currency().getNumericCode()).code(owners[i].kind())
                    .userData128(owners[i].hash);
                missing.add(owners[i].kind() == Wallet.OUTSIDE ? open : open.debitsMustNotExceedCredits());
            } else if (!found.get(i).userData128().equals(owners[i].hash)) {
                throw new IllegalStateException("owner: account " + ids[i] + " of " + owners[i] + " belongs to somebody else; "
                    + "use another owner id for this wallet");
            }
        }
        if (found.contains(null)) {
            for (final Outcome opened : client.execute(missing)) {
                if (WalletPostings.answered(opened).status() != Outcome.Status.SUCCEEDED) {
                    throw new IllegalStateException("the ledger cannot open the wallet " + wallet + ": " + opened.text());
                }
            }
        }
    }

    WalletBalance balance(final Wallet wallet) {
        final List<Account> both = read(Account.readAll(wallet.accountId(), wallet.frozenAccountId()));
        if (both.contains(null)) {
            throw new IllegalStateException("the ledger has no wallet " + wallet + "; check suanpan.addresses");
        }
        final Account main = both.get(0);
        final Account frozen = both.get(1);
        return new WalletBalance(main.creditsPosted() - main.debitsPosted(), main.available().orElse(Long.MAX_VALUE),
            frozen.creditsPosted() - frozen.debitsPosted(), main.version() + frozen.version());
    }

    <T> T read(final Request<T> request) {
        try {
            return client.execute(request);
        } catch (final UnansweredException e) {
            throw new OutcomeUnknownException(e.getMessage(), e);
        }
    }
}

package io.suanpan.spring;

import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Clusters;
import io.suanpan.client.Command;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.Request;
import io.suanpan.client.Statement;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Subject;
import io.suanpan.client.Transfer;
import io.suanpan.client.UnansweredException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and reads the accounts of wallets. Thread-safe. */
final class Accounts {
    private static final int MAX_LABELLED = 100_000;
    private static final int FIRST_PAGE = 8;
    private static final int PAGE = 500;
    /** First 48 bits of the id of each opening balance. */
    private static final long OPENING_ID = 0x09E7_BA1A_0000L;
    private static final Logger LOG = LoggerFactory.getLogger(Accounts.class);

    private final SuanpanClient client;
    /** Accounts whose owner this process has looked at. */
    private final Set<Long> labelled = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    Accounts(final SuanpanClient client) {
        this.client = client;
    }

    /**
     * Reads before it opens, because the ledger refuses to open an account again that an operator has frozen.
     *
     * @return whether the wallet has any posting
     */
    boolean open(final Wallet wallet) {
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
                    throw new IllegalStateException("the ledger cannot open the wallet " + wallet + ": " + opened.text()
                        + LedgerCheck.cure(opened.text()).map(cure -> ". " + cure).orElse(""));
                }
            }
        }
        label(owners, ids, found);
        return found.subList(0, 2).stream().anyMatch(account -> account != null && account.version() > 0);
    }

    /** Wallet of an account, by its owner in the ledger; empty if it has none. */
    Optional<Wallet> wallet(final long accountId, final Currency currency) {
        final Account account = read(Account.readAll(accountId)).get(0);
        final String owner = account == null ? null : owner(accountId);
        return Optional.ofNullable(owner).map(text -> new Wallet(text, account.code(), currency, account.userData128()));
    }

    /** Whether a starter has opened all of some accounts. */
    boolean areWallets(final long... accountIds) {
        final List<Account> found = read(Account.readAll(accountIds));
        return IntStream.range(0, accountIds.length)
            .allMatch(i -> found.get(i) != null && Wallet.accountId(found.get(i).userData128()) == (accountIds[i] & ~1L));
    }

    /** Returns the wallet that has an account, with the name of a wallet that should have it. */
    Wallet withAccount(final Wallet named, final long accountId) {
        return named.accountId() == accountId || named.frozenAccountId() == accountId ? named
            : new Wallet(named.owner(), named.kind(), named.currency(), read(Account.readAll(accountId)).get(0).userData128());
    }

    /** Owner of an account; null = it has none. */
    String owner(final long accountId) {
        return read(Subject.account(accountId).readOwner());
    }

    /** Order of a number, as every sender sees it; null = there is none. */
    OrderRecord order(final String scope, final String number) {
        return read(OrderRecord.readIfShown(scope, number));
    }

    /** Order without a scope; null also if the key needs one. A withdrawal has none, and must work with such a key. */
    OrderRecord orderIfAllowed(final String number) {
        try {
            return order(null, number);
        } catch (final OutcomeUnknownException e) {
            if (e.getMessage().contains(LedgerCheck.NEEDS_SCOPE)) {
                return null;
            }
            throw e;
        }
    }

    WalletBalance balance(final Wallet wallet) {
        return balance(wallet, Collections.emptyList());
    }

    /** Reads the two accounts only if an answer has not shown them. */
    WalletBalance balance(final Wallet wallet, final List<Account> shown) {
        final List<Account> both = shown.size() == 2 ? shown : read(Account.readAll(wallet.accountId(), wallet.frozenAccountId()));
        if (both.contains(null)) {
            throw new IllegalStateException("the ledger has no wallet " + wallet + "; check suanpan.addresses");
        }
        return balanceOf(both.get(0), both.get(1));
    }

    /** Reads both accounts of each wallet; null = it is not open. */
    List<Account> both(final List<Wallet> wallets) {
        return read(Account
            .readAll(wallets.stream().flatMapToLong(wallet -> LongStream.of(wallet.accountId(), wallet.frozenAccountId())).toArray()));
    }

    /** Balance of a wallet from its two accounts; null = that one is not open. */
    static WalletBalance balanceOf(final Account main, final Account frozen) {
        return new WalletBalance(posted(main), main == null ? 0 : main.available().orElse(Long.MAX_VALUE), posted(frozen),
            (main == null ? 0 : main.version()) + (frozen == null ? 0 : frozen.version()));
    }

    /** Balance of an account, which can be null. */
    static long posted(final Account account) {
        return account == null ? 0 : account.creditsPosted() - account.debitsPosted();
    }

    /** Whether an account has had a balance after any posting; also true if the node no longer knows all of them. */
    boolean mayHaveHad(final long accountId, final LongPredicate isBalance) {
        for (Statement next = Statement.of(accountId).newestFirst().limit(FIRST_PAGE); next != null;) {
            final Statement.Page page = read(next);
            if (page != null && (page.truncatedAtNs() != 0
                || page.rows().stream().anyMatch(row -> isBalance.test(row.creditsPosted() - row.debitsPosted())))) {
                return true;
            }
            next = page == null || page.next() == null ? null : page.next().limit(PAGE);
        }
        return false;
    }

    /** Posting by which an import has given a wallet all its money, with the frozen part as user data; null = there is none. */
    Transfer opening(final Wallet wallet) {
        final Statement.Page page = read(Statement.of(wallet.accountId()).limit(1));
        final Transfer first = page == null || page.rows().isEmpty() ? null : page.rows().get(0);
        return first != null && first.id().getMostSignificantBits() >>> Short.SIZE == OPENING_ID ? first : null;
    }

    /** Refuses one cluster of a set. */
    void requireAlone() {
        try {
            Clusters.requireAlone(client);
        } catch (final UnansweredException e) {
            throw new OutcomeUnknownException(e.getMessage(), e);
        }
    }

    <T> T read(final Request<T> request) {
        try {
            return client.execute(request);
        } catch (final UnansweredException e) {
            throw new OutcomeUnknownException(e.getMessage(), e);
        }
    }

    /** Gives an owner to the accounts that have none. No money depends on it, so a wallet also works without. */
    private void label(final Wallet[] owners, final long[] ids, final List<Account> found) {
        if (labelled.size() > MAX_LABELLED) {
            labelled.clear();
        }
        final Batch batch = new Batch();
        boolean hasAny = false;
        for (int i = 0; i < ids.length; i++) {
            if (found.get(i) == null || (!labelled.contains(ids[i]) && owner(ids[i]) == null)) {
                batch.add(Subject.account(ids[i]).setOwner(owners[i].label()));
                hasAny = true;
            }
        }
        final String fault = !hasAny ? null : client.execute(batch).stream().filter(set -> set.status() != Outcome.Status.SUCCEEDED)
            .map(Outcome::text).findFirst().orElse(null);
        if (fault != null && !hasWarned.getAndSet(true)) {
            LOG.warn("The ledger does not store the owners of wallets, so exports and statements lack them: {}", fault);
        }
        Arrays.stream(ids).forEach(labelled::add);
    }
}

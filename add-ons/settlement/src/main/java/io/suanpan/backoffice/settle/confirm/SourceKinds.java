package io.suanpan.backoffice.settle.confirm;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.NoteAccount;
import io.suanpan.backoffice.settle.stored.Sources;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the sources that send no bills from the others. All of the first kind count as one source, because a merchant can have millions of
 * wallets among its payers. One thread.
 */
final class SourceKinds {
    private static final int MOST_KNOWN = 100_000;

    /** Account that stands for all sources without bills. */
    final long unbilled;
    /** Account that stands for postings which the node has forgotten. */
    final long forgotten;

    private final Books books;
    /** Null = no source has bills. */
    private final Set<Integer> codes;
    private final Set<Long> channels;
    /** A transfer from the bank can repeat a returned payout, so it needs an operator whatever the plan says. */
    final long mirror;
    private final Map<Long, Long> known = new HashMap<>();

    SourceKinds(final Books books, final Confirmer.Rules rules) {
        this.books = books;
        codes = rules.unbilled();
        mirror = rules.mirror();
        unbilled = NoteAccount.account(rules.ledger());
        forgotten = NoteAccount.author(rules.ledger());
        channels = rules.sources().channels().map(Sources.Range::source).collect(Collectors.toSet());
    }

    boolean hasBills() {
        return codes != null;
    }

    boolean isChannel(final long account) {
        return hasBills() && channels.contains(account);
    }

    /** Reads the codes of some accounts, so that {@link #of} knows them. */
    void load(final Stream<Long> accounts) {
        if (known.size() > MOST_KNOWN) {
            known.clear();
        }
        books.accounts(accounts.filter(id -> hasBills() && !isOwn(id) && !known.containsKey(id)).distinct().toList())
            .forEach(account -> known.put(account.id(), codes.contains(account.code()) ? unbilled : account.id()));
    }

    /** Source under which the money of an account is confirmed. */
    long of(final long account) {
        if (!hasBills()) {
            return account == mirror ? mirror : unbilled;
        }
        return isOwn(account) ? account : known.get(account);
    }

    private boolean isOwn(final long account) {
        return account == unbilled || account == forgotten || account == mirror || channels.contains(account);
    }
}

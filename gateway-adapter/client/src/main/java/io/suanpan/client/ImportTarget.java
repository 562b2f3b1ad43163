package io.suanpan.client;

import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Operation;
import java.util.UUID;

/** Ledger of an import, and the account from which its money comes. */
final class ImportTarget {
    private static final int AGAINST_CODE = 1001;

    final SuanpanClient client;
    final int ledger;
    final long against;
    /** Null = the account has none. */
    UUID againstUserData;
    boolean keepsUsed;

    ImportTarget(final SuanpanClient client, final int ledger, final long against) {
        this.client = client;
        this.ledger = (int) Layout.inRange("ledger", Integer.toUnsignedLong(ledger), 1, 0xFFFF_FFFFL);
        this.against = Layout.inRange("against", against, 1, Long.MAX_VALUE);
    }

    /** Client whose reads include all that the ledger has done so far. They are local, so they take no room in the journal. */
    SuanpanClient reader() {
        final Read<Long> now = new Read<>(0, answer -> answer.sequence(0), Operation.LOOKUP_ACCOUNT.frame().putLong(Layout.ID_LO, against));
        return client.local(client.execute(now));
    }

    OpeningChains chains(final int capacity) {
        return new OpeningChains(ledger, against, capacity);
    }

    /** Command that opens the account from which the money comes. */
    Command againstOpening() {
        final Command opening = Command.openAccount(against).ledger(ledger).code(AGAINST_CODE);
        return againstUserData == null ? opening : opening.userData128(againstUserData);
    }

    /** Says why an existing account cannot give an amount; null = it can. */
    String misfit(final Account account, final long amount) {
        final String subject = "account " + against + ", which the import books against, ";
        if (account.ledger() != ledger) {
            return subject + "is in ledger " + Integer.toUnsignedString(account.ledger()) + ". Name an account of ledger "
                + Integer.toUnsignedString(ledger);
        }
        if (againstUserData != null && !againstUserData.equals(account.userData128())) {
            return subject + "belongs to somebody else: it has other user data. Use another ledger";
        }
        if (account.has(Flag.CLOSED) || account.has(Flag.DEBIT_FROZEN)) {
            return subject + "is closed or frozen. Unfreeze it, or name another";
        }
        final long available = account.has(Flag.DEBITS_MUST_NOT_EXCEED_CREDITS) || account.has(Flag.NEEDS_CONFIRMATION)
            ? account.available().orElse(0)
            : Long.MAX_VALUE - account.debitsPosted() - account.debitsPending();
        return amount <= available ? null
            : subject + "can give only " + available + " of " + amount + " minor units. Name one without an overdraft constraint";
    }
}

package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.ledger.books.Posting;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Transfers by hand from the bank's mirror to a merchant. Any of them can be the return of a payout, whatever its amount or code, so
 * settlement gives that payout back only after an operator's decision.
 */
final class HandTransfers {
    /** Largest {@code user_data_32} of a note of 0.7.0. A question has 0, and its answer has more. */
    private static final int LAST_ANSWER = 2;
    private static final int NAME_BASED = 3;

    private HandTransfers() {}

    /** Those since a payout that are not taken back. */
    static List<UUID> since(final Books books, final Payout payout) {
        final long merchant = payout.number.account();
        final List<UUID> ids = new ArrayList<>();
        final boolean isWhole = books.walk(Statement.of(merchant).creditsOnly().fromNs(payout.hold.timestampNs()), row -> {
            if (row.debitAccountId() == payout.hold.creditAccountId() && List.of("transfer", "capture").contains(row.kind())
                && row.amount() > row.refunded() && SettlementStep.of(row.id(), merchant) == null) {
                ids.add(row.id());
            }
        });
        if (!isWhole && !books.walk(Statement.of(merchant).creditsOnly().fromNs(capturedNs(books, payout)), _ -> {})) {
            throw new SettleException("the node lacks postings of account " + merchant + ", so it cannot tell if payout " + payout.number
                + " was given back already. Run suanpan history rebuild, and then this command again");
        }
        return ids;
    }

    /** Those that 0.7.0 has found after it gave a payout back, and that nobody has decided or taken back. Its numbered notes name them. */
    static List<UUID> noted(final Records books, final Payout payout, final long returnedNs) {
        final Set<UUID> open = new LinkedHashSet<>();
        for (final Transfer note : books.series(number -> id(payout, number))) {
            if (note.result() == Reason.OK && note.userData32() == 0) {
                open.add(note.userData128());
            } else if (note.result() == Reason.OK) {
                open.remove(note.userData128());
            }
        }
        return books.records(List.copyOf(open)).stream().filter(row -> row.amount() > row.refunded() && row.timestampNs() > returnedNs)
            .map(Transfer::id).toList();
    }

    /** Returns true if a transfer of 0 has the form of those notes. Their ids are hashes, so only the form shows it. */
    static boolean isNote(final UUID id, final Posting posting) {
        return id.version() == NAME_BASED && posting.merchantReference().isEmpty() && !posting.userData128().equals(Id128.ZERO)
            && posting.userData64() == 0 && posting.userData32() >= 0 && posting.userData32() <= LAST_ANSWER;
    }

    private static long capturedNs(final Books books, final Payout payout) {
        return new PayoutReader(books).done(payout, SettlementStep.CAPTURE).stream().findFirst().orElse(payout.hold).timestampNs();
    }

    private static UUID id(final Payout payout, final int note) {
        return UUID.nameUUIDFromBytes(("suanpan suspect " + payout.number + ' ' + note).getBytes(StandardCharsets.UTF_8));
    }
}

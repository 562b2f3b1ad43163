package io.suanpan.spring;

import io.suanpan.client.SuanpanClient;
import io.suanpan.spring.ModeTable.Stage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.springframework.transaction.TransactionDefinition;

/**
 * Gives each wallet its opening balance while calls go on in shadow mode. The queue is booked only afterwards, so a wallet's opening is
 * its row without its queued calls. The first opening of a wallet wins, so each step can be repeated.
 */
final class ShadowImport {
    private final SuanpanClient client;
    private final Sides sides;

    ShadowImport(final SuanpanClient client, final Sides sides) {
        this.client = client;
        this.sides = sides;
    }

    /** Returns the wallets that were in use meanwhile. Their openings can be wrong; all others are right. */
    Set<Wallet> run() {
        if (sides.modes.stage() == Stage.NEW) { // refuses bad rows, and wallets that already have other money in the ledger
            sides.tables.forEach(table -> table.importer(client).dryRun(true).run());
            sides.modes.reach(Stage.IMPORTING);
        }
        final Set<Wallet> used = new HashSet<>();
        for (final WalletTable table : sides.tables) {
            int opened;
            do {
                opened = openQueued(used);
            } while (opened > BookingQueue.PAGE);
            table.scan(sides.numbers::remember);
            table.importer(client).keepUsed(true).run();
        }
        sides.bookings.forEach(booking -> used.addAll(Funds.changes(booking.movement).keySet()));
        sides.modes.reach(Stage.CORRECTING);
        return used;
    }

    /** Imports the wallets that are new in the queue, and counts them. */
    private int openQueued(final Set<Wallet> used) {
        final Map<Wallet, Funds> openings = new HashMap<>();
        ModeTable.transaction(sides.dataSource, TransactionDefinition.ISOLATION_REPEATABLE_READ).executeWithoutResult(status -> {
            sides.bookings.forEach(booking -> Funds.add(openings, booking.movement));
            openings.keySet().removeAll(used);
            openings.replaceAll((wallet, queued) -> {
                final Funds row = sides.table(wallet).read(wallet, false);
                return row == null ? Funds.NONE : row.minus(queued).max(Funds.NONE);
            });
        });
        openings.forEach((wallet, opening) -> QueryImport.importOne(client, wallet, opening.balance, opening.frozen));
        used.addAll(openings.keySet());
        return openings.size();
    }
}

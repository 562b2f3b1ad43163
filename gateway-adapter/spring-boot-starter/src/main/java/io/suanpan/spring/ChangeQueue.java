package io.suanpan.spring;

import io.suanpan.spring.tables.Tables;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Table {@code suanpan_changes}, with the changes that the ledger has decided and the wallet rows must still get. They commit with their
 * calls. So the database alone always knows the current balances, and no call waits for the row of a busy wallet.
 */
final class ChangeQueue {
    private final JdbcTemplate jdbc;
    private final List<WalletTable> tables;

    ChangeQueue(final DataSource dataSource, final List<WalletTable> tables) {
        this.tables = tables;
        jdbc = new JdbcTemplate(dataSource);
        Tables.create(dataSource, "suanpan_changes", "CREATE TABLE IF NOT EXISTS suanpan_changes (account_id BIGINT NOT NULL, "
            + "id VARCHAR(36) NOT NULL, wallet VARCHAR(160) NOT NULL, balance BIGINT NOT NULL, frozen BIGINT NOT NULL, "
            + "PRIMARY KEY (account_id, id))");
    }

    void add(final Wallet wallet, final Funds change) {
        jdbc.update("INSERT INTO suanpan_changes (account_id, id, wallet, balance, frozen) VALUES (?, ?, ?, ?, ?)", wallet.accountId(),
            UUID.randomUUID().toString(), encode(wallet), change.balance, change.frozen);
    }

    /** Sum of the waiting changes of each wallet. */
    Map<Wallet, Funds> sums() {
        final Map<Wallet, Funds> sums = new HashMap<>();
        jdbc.query("SELECT MIN(wallet), SUM(balance), SUM(frozen) FROM suanpan_changes GROUP BY account_id", row -> {
            sums.put(decode(row.getString(1)), new Funds(row.getLong(2), row.getLong(3)));
        });
        return sums;
    }

    /** Adds the changes of one wallet to its row, and deletes them. Needs the turn. Returns their number. */
    int apply(final Wallet wallet) {
        final List<Object[]> keys = new ArrayList<>();
        final Funds sum = jdbc.query("SELECT id, balance, frozen FROM suanpan_changes WHERE account_id = ?", (row, index) -> {
            keys.add(new Object[] {wallet.accountId(), row.getString("id")});
            return new Funds(row.getLong("balance"), row.getLong("frozen"));
        }, wallet.accountId()).stream().reduce(Funds.NONE, Funds::plus);
        jdbc.batchUpdate("DELETE FROM suanpan_changes WHERE account_id = ? AND id = ?", keys);
        WalletTable.of(tables, wallet).add(wallet, sum);
        return keys.size();
    }

    long count() {
        return jdbc.queryForObject("SELECT COUNT(*) FROM suanpan_changes", Long.class);
    }

    /** The text is ASCII, so it survives every character set. */
    static String encode(final Wallet wallet) {
        return wallet.kind() + " " + wallet.currency() + " "
            + Base64.getEncoder().encodeToString(wallet.owner().getBytes(StandardCharsets.UTF_8));
    }

    static Wallet decode(final String text) {
        final String[] parts = text.split(" ", -1);
        return new Wallet(new String(Base64.getDecoder().decode(parts[2]), StandardCharsets.UTF_8), Integer.parseInt(parts[0]),
            Currency.getInstance(parts[1]));
    }
}

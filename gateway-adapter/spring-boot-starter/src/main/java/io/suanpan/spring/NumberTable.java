package io.suanpan.spring;

import io.suanpan.client.Reason;
import io.suanpan.spring.Movement.Kind;
import io.suanpan.spring.tables.Tables;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;

/**
 * Table {@code suanpan_numbers}, with each call that was made in shadow mode or ledger mode. So the database alone can recognise a repeat
 * and judge a refund, whichever side has made the first call. Methods use the transaction of the calling thread. Thread-safe.
 */
final class NumberTable {
    /** Start of the id of a wallet that was seen with a row. No call has this letter, and warnings sort after it. */
    private static final String WALLET = "r";
    private static final String SELECT = "SELECT receipt, movement, refunded FROM suanpan_numbers WHERE id = ?";
    private static final RowMapper<Call> CALL = (row, index) -> row.getString(1) == null ? null
        : new Call(row.getString(1), row.getString(2), row.getString(3));

    private final ModeTable modes;
    private final JdbcTemplate jdbc;

    NumberTable(final DataSource dataSource, final ModeTable modes) {
        this.modes = modes;
        jdbc = new JdbcTemplate(dataSource);
        Tables.create(dataSource, "suanpan_numbers", "CREATE TABLE IF NOT EXISTS suanpan_numbers (id VARCHAR(36) NOT NULL PRIMARY KEY, "
            + "receipt VARCHAR(36), movement TEXT, refunded TEXT)");
    }

    /** Locks a number until the transaction ends, and returns its call; null = it was not made. */
    Call lock(final Kind kind, final String number) {
        final String id = key(kind, number);
        modes.insertIfMissing("suanpan_numbers", id);
        return jdbc.query(SELECT + " FOR UPDATE", CALL, id).get(0);
    }

    Optional<Call> read(final Kind kind, final String number) {
        return jdbc.query(SELECT, CALL, key(kind, number)).stream().filter(Objects::nonNull).findFirst();
    }

    /** Stores a warning for the report. Its id begins with a letter that no call has, and with its time. */
    void warn(final String text) {
        jdbc.update("INSERT INTO suanpan_numbers (id, movement) VALUES (?, ?)",
            "w" + System.currentTimeMillis() + Long.toHexString(UUID.randomUUID().getLeastSignificantBits()),
            Movement.convert(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + text, true));
    }

    /** The newest warnings. */
    List<String> warnings() {
        return jdbc.query("SELECT movement FROM suanpan_numbers WHERE id > 'w' ORDER BY id DESC LIMIT 100",
            (row, index) -> Movement.convert(row.getString(1), false));
    }

    /** Notes that wallets belong to this application, so that a report misses their rows. The ledger can have those of others too. */
    void remember(final List<Wallet> wallets) {
        modes.inTurn(() -> {
            final Map<String, Wallet> unknown = new TreeMap<>();
            wallets.forEach(wallet -> unknown.put(WALLET + wallet.accountId(), wallet));
            jdbc.queryForList("SELECT id FROM suanpan_numbers WHERE id IN (" + String.join(", ", Collections.nCopies(unknown.size(), "?"))
                + ")", String.class, unknown.keySet().toArray()).forEach(unknown::remove);
            return unknown.isEmpty() ? 0 : jdbc.update(
                "INSERT INTO suanpan_numbers (id, movement) VALUES " + String.join(", ", Collections.nCopies(unknown.size(), "(?, ?)")),
                unknown.entrySet().stream().flatMap(row -> Stream.of(row.getKey(), ChangeQueue.encode(row.getValue()))).toArray());
        });
    }

    /** Lists the wallets that were remembered or have had a call, page by page. A wallet can be on several pages. */
    void scanWallets(final Consumer<Set<Wallet>> pages) {
        for (String after = ""; after != null;) {
            final Set<Wallet> page = new HashSet<>();
            final List<String> ids = jdbc
                .query("SELECT id, movement FROM suanpan_numbers WHERE id > ? AND id < 'w' AND movement IS NOT NULL "
                    + "ORDER BY id LIMIT " + WalletTable.PAGE, (row, index) -> {
                        page.addAll(row.getString(1).startsWith(WALLET) ? Collections.singleton(ChangeQueue.decode(row.getString(2)))
                            : Funds.changes(Movement.decode(row.getString(2))).keySet());
                        return row.getString(1);
                    }, after);
            pages.accept(page);
            after = ids.size() < WalletTable.PAGE ? null : ids.get(ids.size() - 1);
        }
    }

    /** Returns the id of the call that a movement repeats; null = it is new. */
    UUID repeated(final Movement movement) {
        final Call earlier = lock(movement.kind, movement.number);
        if (earlier != null && !earlier.movement.encode().equals(movement.encode())) {
            throw new NumberReusedException(movement);
        }
        if (earlier != null && movement.kind == Kind.FREEZE && amount(Kind.UNFREEZE, movement) > 0) {
            throw Declines.of(movement, Reason.ALREADY_REVERSED);
        }
        return earlier == null ? null : earlier.id;
    }

    /** Applies the ledger's rules for movements that depend on earlier ones. */
    Reason judge(final Movement movement) {
        if (movement.kind == Kind.REFUND) {
            final Call payment = lock(Kind.PAY, movement.paymentNumber);
            return payment == null ? Reason.ORIGINAL_NOT_FOUND : payment.refund(movement);
        }
        if (movement.kind != Kind.UNFREEZE && movement.kind != Kind.TAKE_FROZEN) {
            return Reason.OK;
        }
        final long amount = movement.shares.get(0).amount;
        final long frozen = amount(Kind.FREEZE, movement);
        final long other = amount(movement.kind == Kind.UNFREEZE ? Kind.TAKE_FROZEN : Kind.UNFREEZE, movement);
        return (frozen < 0 ? amount == other : amount > frozen - Math.max(0, other)) ? Reason.EXCEEDS_CREDITS : Reason.OK;
    }

    /** Stores a movement whose number is locked. */
    void record(final Movement movement, final UUID id) {
        jdbc.update("UPDATE suanpan_numbers SET receipt = ?, movement = ? WHERE id = ?", id.toString(), movement.encode(),
            key(movement.kind, movement.number));
        final Call payment = movement.kind == Kind.REFUND ? lock(Kind.PAY, movement.paymentNumber) : null;
        if (payment != null && payment.refund(movement) == Reason.OK) {
            jdbc.update("UPDATE suanpan_numbers SET refunded = ? WHERE id = ?",
                Arrays.stream(payment.refunded).mapToObj(Long::toString).collect(Collectors.joining(" ")),
                key(Kind.PAY, movement.paymentNumber));
        }
    }

    /** Id of the row of a call. */
    static String key(final Kind kind, final String number) {
        return kind.id(number, 1).toString();
    }

    /** Amount of another operation with the number and the wallet of a movement; -1 = there was none. */
    private long amount(final Kind kind, final Movement movement) {
        final Call call = lock(kind, movement.number);
        return call != null && call.movement.wallet.equals(movement.wallet) ? call.movement.shares.get(0).amount : -1;
    }

    /** Call that was made. One thread. */
    static final class Call {
        final UUID id;
        final Movement movement;
        /** Amount that each share has given back. */
        private final long[] refunded;

        private Call(final String id, final String movement, final String refunded) {
            this.id = UUID.fromString(id);
            this.movement = Movement.decode(movement);
            this.refunded = refunded == null ? new long[this.movement.shares.size()]
                : Arrays.stream(refunded.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        }

        WalletOrder order() {
            return new WalletOrder(id, movement.amount(), Arrays.stream(refunded).sum());
        }

        /** Adds a refund to this copy of the payment, if the payment allows it. */
        private Reason refund(final Movement refund) {
            for (final Share share : refund.shares) {
                final int leg = movement.shares.stream().map(paid -> paid.wallet).collect(Collectors.toList()).indexOf(share.wallet);
                if (leg < 0 || !refund.wallet.equals(movement.wallet)) {
                    return Reason.ORIGINAL_NOT_FOUND;
                }
                if (share.amount > movement.shares.get(leg).amount - refunded[leg]) {
                    return Reason.EXCEEDS_ORIGINAL_AMOUNT;
                }
                refunded[leg] += share.amount;
            }
            return Reason.OK;
        }
    }
}

package io.suanpan.spring;

import io.suanpan.client.Account;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Page with the changes of a wallet's balance, newest first. Taking frozen money does not change the balance. */
public final class WalletStatement {
    private static final int MAX_LINES = 1_000;
    /** A call in a transaction leaves a hold, a release and a transfer. */
    private static final int ROWS_PER_LINE = 3;
    private static final int MAX_LEGS = 254;
    /** Roles that the protocol gives to a fee, its return, the failure of that, and the fee of a dispute. */
    private static final List<Integer> FEE_ROLES = Arrays.asList(5, 6, 7, 8);

    private final List<Line> lines = new ArrayList<>();
    private final List<StatementRow> rows = new ArrayList<>();
    private Statement request;
    private long next;
    private boolean isTruncated;

    private WalletStatement() {}

    static WalletStatement read(final Accounts accounts, final Wallet wallet, final long cursor, final int limit) {
        if (limit < 1 || limit > MAX_LINES) {
            throw new IllegalArgumentException("limit: must be 1 to " + MAX_LINES + ", is " + limit);
        }
        final WalletStatement statement = new WalletStatement();
        statement.request = Statement.of(wallet.accountId()).newestFirst().toNs(cursor).limit(ROWS_PER_LINE * (limit + 1));
        final Map<Long, String> owners = new HashMap<>();
        int index = 0;
        while (statement.lines.size() < limit && statement.row(accounts, index) != null) {
            final int legs = statement.legs(accounts, index);
            final Line line = new Line(wallet, new ArrayList<>(statement.rows.subList(index, index + legs)));
            line.findOther(accounts, owners);
            statement.lines.add(line);
            index += legs;
        }
        statement.next = statement.row(accounts, index) == null ? 0 : statement.rows.get(index).timestampNs();
        return statement;
    }

    /** Lines of this page. The shares of one call are one line, so a payer sees no fee. */
    public List<Line> lines() {
        return Collections.unmodifiableList(lines);
    }

    /** Cursor of the next page; 0 = this is the last one. */
    public long next() {
        return next;
    }

    /** Whether older lines may be missing; see {@link Statement.Page#truncatedAtNs()}. */
    public boolean isTruncated() {
        return isTruncated;
    }

    private static boolean isPosting(final StatementRow row) {
        return row.code() != Movement.RESERVATION_CODE && !Arrays.asList("hold", "increment", "release").contains(row.kind())
            && !"hold".equals(row.reversed()) && !row.isConfirmation();
    }

    /** A fee that a step charges or returns against its own direction, such as that of a dispute, is no share. */
    private static boolean isReturn(final StatementRow row) {
        return "refund".equals(row.kind()) || "reverse".equals(row.kind());
    }

    /** Posting by its place, newest first; null = there are not so many. */
    private StatementRow row(final Accounts accounts, final int index) {
        while (index >= rows.size() && request != null) {
            final Statement.Page page = accounts.read(request);
            page.rows().stream().filter(WalletStatement::isPosting).forEachOrdered(rows::add);
            isTruncated = page.truncatedAtNs() != 0;
            request = page.next();
        }
        return index < rows.size() ? rows.get(index) : null;
    }

    /** Number of postings from a place on that are the shares of one call. The ledger makes some legs last to first. */
    private int legs(final Accounts accounts, final int index) {
        final StatementRow newest = rows.get(index);
        int legs = 1;
        for (int more = 1; more < MAX_LEGS; more++) {
            final StatementRow older = row(accounts, index + more);
            if (older == null || older.id().getMostSignificantBits() >>> Short.SIZE != newest.id().getMostSignificantBits() >>> Short.SIZE
                || (older.debitAccountId() != newest.debitAccountId() && older.creditAccountId() != newest.creditAccountId())
                || older.step() != newest.step() || isReturn(older) != isReturn(newest)) {
                break;
            }
            if (DerivedIds.leg(older.id(), more + 1).equals(newest.id()) || DerivedIds.leg(newest.id(), more + 1).equals(older.id())) {
                legs = more + 1;
            }
        }
        return legs;
    }

    /** One change of the balance, in minor units. */
    public static final class Line {
        private final Wallet wallet;
        /** Legs of the call, the first one first. */
        private final List<StatementRow> legs;
        private final StatementRow row;
        private final long balance;
        private long otherAccountId;
        private String otherOwner;

        private Line(final Wallet wallet, final List<StatementRow> newestFirst) {
            this.wallet = wallet;
            this.legs = newestFirst;
            this.balance = legs.get(0).creditsPosted() - legs.get(0).debitsPosted();
            if (legs.size() > 1 && !DerivedIds.leg(legs.get(0).id(), 2).equals(legs.get(1).id())) {
                Collections.reverse(legs);
            }
            this.row = legs.get(0);
        }

        /** Takes the first share that is no fee. */
        private void findOther(final Accounts accounts, final Map<Long, String> owners) {
            final long[] others = legs.stream()
                .mapToLong(leg -> leg.debitAccountId() == wallet.accountId() ? leg.creditAccountId() : leg.debitAccountId()).toArray();
            otherAccountId = others.length == 1 ? others[0] : accounts.read(Account.readAll(others)).stream()
                .filter(account -> account != null && account.code() != Wallet.FEES).mapToLong(Account::id).findFirst().orElse(others[0]);
            if (!owners.containsKey(otherAccountId)) {
                owners.put(otherAccountId, accounts.owner(otherAccountId));
            }
            otherOwner = owners.get(otherAccountId);
        }

        /** Account of the other party. Of several shares, it is the first that does not belong to a wallet for fees. */
        public long otherAccountId() {
            return otherAccountId;
        }

        /** Owner of that account, cut to 64 bytes; {@code outside} for money from or to no wallet; null = the ledger has none. */
        public String otherOwner() {
            return otherOwner;
        }

        /** Id in the ledger. */
        public UUID id() {
            return row.id();
        }

        /** Business number of the call; null = the node has no history, or is too old to tell it. */
        public String number() {
            return row.reference();
        }

        /**
         * Name of the call: {@code credit}, {@code pay} (also for a debit or a capture), {@code refund}, {@code freeze} or
         * {@code unfreeze}. Any other step of an order has its own, such as {@code dispute} or {@code refund_failed}. A fee or its return
         * is {@code fee}, and any other command has the ledger's name.
         */
        public String operation() {
            if (FEE_ROLES.contains(row.role())) {
                return "fee";
            }
            final OrderEvent.Kind step = row.step();
            if (step != null && step != OrderEvent.Kind.PAYMENT && step != OrderEvent.Kind.CAPTURE) {
                return step.name().toLowerCase(Locale.ROOT);
            }
            return Stream.of(Movement.Kind.values())
                .filter(kind -> kind.code == row.code() && Arrays.asList("transfer", "pay", "capture").contains(row.kind()))
                .map(kind -> kind.text).findFirst().orElse(step != null ? Movement.Kind.PAY.text : row.kind());
        }

        /** Change of the balance: negative if money has left it. */
        public long amount() {
            return legs.stream().mapToLong(leg -> leg.debitAccountId() == wallet.accountId() ? -leg.amount() : leg.amount()).sum();
        }

        /** Balance after this line. */
        public long balance() {
            return balance;
        }

        /** Time in the ledger. */
        public Instant time() {
            return Instant.ofEpochSecond(0, row.timestampNs());
        }
    }
}

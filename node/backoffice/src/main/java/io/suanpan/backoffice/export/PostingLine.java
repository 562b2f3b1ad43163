package io.suanpan.backoffice.export;

import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.ledger.books.OrderPosting;
import io.suanpan.engine.ledger.books.Posting;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;

/** Line for one side of a posting. */
public final class PostingLine {
    /** Names of the members of every line, in order. */
    public static final List<String> COLUMNS = List.of("sequence", "book_date", "timestamp", "time", "transfer_id", "reference_id", "kind",
        "user_data_128", "user_data_64", "user_data_32", "ledger", "code", "account_id", "counter_account_id", "side", "amount",
        "debits_pending", "debits_posted", "credits_pending", "credits_posted", "version", "reference", "ledger_name", "code_name",
        "account_name", "account_owner", "counter_account_name", "counter_account_owner", "payment_id", "rule", "rule_version",
        "scope", "order_number", "step_number", "order_call", "order_step", "order_role", "unconfirmed", "unconfirmed_change");

    /** Number of {@link #COLUMNS} that the exports of every released build have. New columns stand behind them. */
    public static final int LEAST_COLUMNS = COLUMNS.indexOf("version") + 1;

    /** Kind of a line for an expired hold, which no command caused. */
    public static final String EXPIRY = "expiry";

    /** End of a message about a file that is not as it was exported. */
    public static final String IF_CHANGED = ". Editors and spreadsheets change a file when they save it: "
        + "use the original, or export it again";

    private static final long NS_PER_S = 1_000_000_000L;
    private static final int NANO_DIGITS = 9;
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder().appendInstant(NANO_DIGITS).toFormatter();

    private PostingLine() {}

    /**
     * Finds the columns that an export must have.
     *
     * @param count number of names in its header; an earlier build may have written fewer than this one
     */
    public static List<String> columns(final int count) {
        return COLUMNS.subList(0, Math.min(Math.max(count, LEAST_COLUMNS), COLUMNS.size()));
    }

    static void write(final Movement movement, final PostingNames names, final boolean debit, final LineWriter out) throws IOException {
        final Posting posting = movement.posting();
        final Balances own = debit ? posting.debit() : posting.credit();
        final Balances other = debit ? posting.credit() : posting.debit();
        out.startLine();
        out.plain("sequence", posting.sequence());
        out.text("book_date", date(posting.bookDate()));
        out.plain("timestamp", posting.timestamp());
        out.text("time", time(posting.timestamp()));
        out.text("transfer_id", idOrNull(posting.id()));
        out.text("reference_id", idOrNull(posting.reference()));
        out.text("kind", posting.expired() ? EXPIRY : posting.kind().text());
        out.text("user_data_128", posting.userData128().toString());
        out.unsigned("user_data_64", posting.userData64());
        out.plain("user_data_32", Integer.toUnsignedLong(posting.userData32()));
        out.plain("ledger", Integer.toUnsignedLong(posting.ledger()));
        out.plain("code", posting.code());
        out.unsigned("account_id", own.accountId());
        out.unsigned("counter_account_id", other.accountId());
        out.text("side", debit ? "debit" : "credit");
        out.unsigned("amount", posting.amount());
        out.unsigned("debits_pending", own.debitsPending());
        out.unsigned("debits_posted", own.debitsPosted());
        out.unsigned("credits_pending", own.creditsPending());
        out.unsigned("credits_posted", own.creditsPosted());
        out.unsigned("version", own.version());
        out.escaped("reference", movement.reference());
        writeNames(names, debit, out);
        out.text("payment_id", idOrNull(posting.paymentId()));
        out.label("rule", textOrNull(posting.rule()));
        out.plain("rule_version", posting.ruleVersion());
        writeOrder(movement.order(), posting.order(), out);
        out.unsigned("unconfirmed", own.unconfirmed());
        out.plain("unconfirmed_change", debit ? posting.debitUnconfirmedChange() : posting.creditUnconfirmedChange());
        out.endLine();
    }

    private static void writeOrder(final OrderName order, final OrderPosting call, final LineWriter out) throws IOException {
        out.label("scope", order == null ? null : textOrNull(order.scope()));
        out.label("order_number", order == null ? null : order.number());
        out.label("step_number", call == null ? null : textOrNull(call.terms().stepNumber()));
        out.text("order_call", call == null ? null : call.call().text());
        out.text("order_step", call == null ? null : call.step().text());
        out.text("order_role", call == null ? null : call.roleText());
    }

    private static void writeNames(final PostingNames names, final boolean debit, final LineWriter out) throws IOException {
        final Names own = debit ? names.debit() : names.credit();
        final Names other = debit ? names.credit() : names.debit();
        out.label("ledger_name", names.ledger());
        out.label("code_name", names.code());
        out.label("account_name", own.name());
        out.label("account_owner", own.owner());
        out.label("counter_account_name", other.name());
        out.label("counter_account_owner", other.owner());
    }

    /** Formats a book date as YYYY-MM-DD; null before the first day-cut. */
    static String date(final int epochDay) {
        return epochDay == 0 ? null : LocalDate.ofEpochDay(epochDay).toString();
    }

    /** Formats nanoseconds since 1970 as an instant in UTC. */
    static String time(final long timestamp) {
        return TIME.format(Instant.ofEpochSecond(timestamp / NS_PER_S, timestamp % NS_PER_S));
    }

    private static String textOrNull(final String text) {
        return text.isEmpty() ? null : text;
    }

    private static String idOrNull(final Id128 id) {
        return id.equals(Id128.ZERO) ? null : id.toString();
    }
}

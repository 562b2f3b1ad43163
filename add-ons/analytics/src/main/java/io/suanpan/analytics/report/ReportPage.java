package io.suanpan.analytics.report;

import io.suanpan.analytics.report.Figures.Column;
import io.suanpan.analytics.report.Figures.Kind;
import io.suanpan.analytics.tables.Day;
import io.suanpan.analytics.tables.Duck;
import io.suanpan.backoffice.night.NightPlan;
import io.suanpan.backoffice.night.NightResults;
import io.suanpan.backoffice.settle.stored.StepIds;
import io.suanpan.input.file.Currencies;
import io.suanpan.text.Html;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Page about one book date, from the ready reports. It has a section for each ledger, and needs no other file and no script. */
public final class ReportPage {
    private static final int TOP = 10;
    private static final int DAYS = 30;
    private static final String WHO = "concat_ws(' · ', account_id, name, owner)";
    private static final Column MERCHANT = new Column("merchant", Kind.TEXT);
    private static final Column PAYMENTS = new Column("payments", Kind.COUNT);
    private static final Column VOLUME = new Column("volume", Kind.MONEY);
    private static final Column AMOUNT = new Column("amount", Kind.MONEY);
    private static final Column FEES = new Column("fees", Kind.MONEY);
    private static final Column REFUNDED = new Column("refunded", Kind.MONEY);
    private static final Column DECLINES = new Column("declines", Kind.COUNT);

    private final Duck duck;
    private final Day day;
    private final NightPlan nights;
    private final String codes;
    private final String ofDate;
    private final String ofCodes;

    /**
     * Prepares the page.
     *
     * @param codes transfer codes of the payments that count; empty = all
     * @param nights null = their results are left out
     */
    public ReportPage(final Duck duck, final Day day, final List<Integer> codes, final NightPlan nights) {
        this.nights = nights;
        this.duck = duck;
        this.day = day;
        this.codes = codes.stream().map(String::valueOf).collect(Collectors.joining(", "));
        ofDate = day.date() == 0 ? "book_date is null" : "book_date = date '" + Day.text(day.date()) + "'";
        ofCodes = codes.isEmpty() ? "" : " and code in (" + this.codes + ")";
    }

    /** Runs the queries, and returns the page. */
    public String html() throws SQLException, IOException {
        final String title = day.date() == 0 ? "Before the first day-cut" : "Book date " + Day.text(day.date());
        final Html html;
        try (InputStream style = ReportPage.class.getResourceAsStream("report.css")) {
            html = new Html(title, new String(style.readAllBytes(), StandardCharsets.UTF_8)).add("h1", title);
        }
        html.raw("<p class=\"note\">"
            + (day.isClosed() ? "Closed at " + Instant.EPOCH.plusNanos(day.closingTimestamp()).truncatedTo(ChronoUnit.SECONDS) + "."
                : "<strong>This date is still open: its figures will change.</strong>")
            + (codes.isEmpty() ? " All transfer codes count." : " Only the transfer codes " + codes + " count.") + "</p>");
        final List<List<Object>> ledgers = rows("select ledger, (select name from names where subject = 'ledger' and number = ledger) from"
            + " (select ledger from totals where " + ofDate + " and table_name in ('postings', 'hold_changes', 'declines'"
            + (nights == null ? ")" : ", 'trial_balances')")
            + " intersect select ledger from accounts) order by 1");
        for (final List<Object> ledger : ledgers) {
            addLedger(html, (Long) ledger.get(0), ledger.get(1));
        }
        return (ledgers.isEmpty() ? html.add("p", "No payments.") : html).finish();
    }

    private void addLedger(final Html html, final long ledger, final Object name) throws SQLException, IOException {
        html.raw("<h2>Ledger " + ledger + (name == null ? "" : " · <bdi>" + Html.escape(name) + "</bdi>") + " <small>amounts in "
            + Currencies.of(ledger).orElse("minor units") + "</small></h2>");
        final Figures figures = new Figures(html, Currencies.decimals(ledger).orElse(0));
        final String where = " where " + ofDate + " and ledger = " + ledger + ofCodes;
        figures.tiles(rows("select coalesce(sum(payments), 0), coalesce(sum(volume), 0), coalesce(sum(fees), 0),"
            + " (select coalesce(sum(refunded), 0) from refund_rate" + where + "),"
            + " (select coalesce(sum(declines), 0) from decline_rate" + where + ") from volume_by_merchant" + where).get(0),
            PAYMENTS, VOLUME, FEES, REFUNDED, DECLINES);
        if (day.date() != 0) {
            final String recent = " where book_date between date '" + Day.text(Math.max(1, day.date() - DAYS + 1)) + "' and date '"
                + Day.text(day.date()) + "'";
            figures.columns("Volume by book date", rows("select book_date, coalesce(volume, 0) from book_dates left join"
                + " (select book_date, sum(volume) as volume from volume_by_merchant" + recent + " and ledger = " + ledger + ofCodes
                + " group by 1) using (book_date)" + recent + " order by 1"));
        }
        addTables(figures, where);
        figures.bars("Largest movers", rows("select " + WHO + ", debits, credits, change from largest_movers where " + ofDate
            + " and ledger = " + ledger + " order by rank limit " + TOP), new Column("account", Kind.TEXT),
            new Column("debits", Kind.MONEY),
            new Column("credits", Kind.MONEY), new Column("change", Kind.MONEY));
        addDisputes(figures, ledger);
        if (day.date() != 0) {
            addSettlement(html, figures, ledger, LocalDate.ofEpochDay(day.date()));
        }
    }

    private void addDisputes(final Figures figures, final long ledger) throws SQLException {
        final String isBack = "if(role = 'dispute', reference_id in (select transfer_id from postings where role = 'dispute'),"
            + " d.code = 1001)";
        figures.bars("Disputes",
            rows("select concat_ws(' · ', scope, reference), if(" + isBack + ", 'reversed', 'charged back'), sum(amount)"
                + " from postings p join accounts d on d.account_id = debit_account_id where (role = 'dispute' or p.code = 60)"
                + " and p.ledger = " + ledger + " and " + ofDate + " group by 1, 2"
                + " order by 3 desc, 1 limit " + 2 * TOP),
            new Column("number", Kind.TEXT), new Column("event", Kind.TEXT), AMOUNT);
    }

    /** A settlement is booked after its date, and the ids of its records spell that date. */
    private void addSettlement(final Html html, final Figures figures, final long ledger, final LocalDate date)
        throws SQLException, IOException {
        final StepIds ids = StepIds.of(date);
        final String later = " where book_date > date '" + date + "' and ledger = " + ledger + " and amount > 0 and ";
        final List<List<Object>> payouts = rows(
            "select case status when 'open' then 'on their way' when 'captured' then 'paid' else 'given back' end,"
                + " count(*), sum(amount) from holds" + later + "hold_id ^@ '" + ids.payouts() + "' group by 1 order by 3 desc");
        final List<List<Object>> undone = rows(
            "select if(kind = 'refund', 'of those paid: returned', 'of those given back: paid after all'), count(*),"
                + " sum(amount) from postings" + later + "left(transfer_id, 16) in ('" + ids.returns() + "', '" + ids.paidLate()
                + "') group by 1 order by 1");
        figures.bars("Payouts for this date", Stream.concat(payouts.stream(), undone.stream()).toList(), new Column("state now", Kind.TEXT),
            new Column("payouts", Kind.COUNT), AMOUNT);
        figures.bars("Reserves",
            rows("select if(transfer_id ^@ '" + ids.kept() + "', 'kept', 'released'), count(*), sum(amount) from postings"
                + later + "left(transfer_id, 16) in ('" + ids.kept() + "', '" + ids.released() + "') group by 1 order by 1"),
            new Column("by this date's settlement", Kind.TEXT), new Column("merchants", Kind.COUNT), AMOUNT);
        if (nights != null) {
            final NightResults results = new NightResults(nights, date, ledger);
            results.lists(2 * TOP).forEach(figures::list);
            html.add("h3", "Bank reconciliation").add("pre class='wide'", results.proof());
        }
    }

    private void addTables(final Figures figures, final String where) throws SQLException {
        figures.bars("Largest merchants", rows("select " + WHO + ", sum(payments), sum(fees), sum(volume) from volume_by_merchant" + where
            + " group by 1 order by 4 desc, 1 limit " + TOP), MERCHANT, PAYMENTS, FEES, VOLUME);
        figures.bars("Decline rate by reason", rows("select reason, code::varchar, declines, percent from decline_rate" + where
            + " order by declines desc, 1, 2 limit " + 2 * TOP), new Column("reason", Kind.TEXT), new Column("code", Kind.TEXT), DECLINES,
            new Column("of this code's attempts", Kind.PERCENT));
        figures.bars("Refund rate", rows("select " + WHO + ", code::varchar, refunds, percent, refunded from refund_rate" + where
            + " order by refunded desc, 1, 2 limit " + TOP), MERCHANT, new Column("code", Kind.TEXT), new Column("refunds", Kind.COUNT),
            new Column("of the day's volume", Kind.PERCENT), REFUNDED);
        figures.bars("Numbers that were paid more than once",
            rows("select number, times, total from repeated_references" + where + " order by total desc, 1 limit " + 2 * TOP),
            new Column("number", Kind.TEXT), PAYMENTS, AMOUNT);
        figures.bars("Authorisations of this date that were never captured",
            rows("select status, count(*), sum(amount) from uncaptured_holds"
                + where + " group by 1 order by 3 desc, 1"),
            new Column("status now", Kind.TEXT), new Column("holds", Kind.COUNT),
            new Column("amount", Kind.MONEY));
    }

    private List<List<Object>> rows(final String query) throws SQLException {
        return duck.list(query, row -> {
            final List<Object> values = new ArrayList<>();
            for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                values.add(row.getObject(i));
            }
            return values;
        });
    }
}

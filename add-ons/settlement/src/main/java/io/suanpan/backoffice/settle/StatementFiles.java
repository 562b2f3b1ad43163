package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.settle.bank.Outbox;
import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.confirm.MerchantRows;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.client.spool.Spool;
import io.suanpan.engine.file.OwnerOnly;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Statements of a run: one table with a row for each merchant, and a file for each if the plan says so. Main thread. */
final class StatementFiles implements Closeable {
    private static final List<String> COLUMNS = Stream.of(Stream.of("book_date", "account", "name", "currency"),
        Line.ALL.stream().map(Line::column), Stream.of("payout", "payout_id", "not_due_yet", "withheld")).flatMap(names -> names).toList();

    private final Books books;
    private final Run run;
    private final SettlementPlan plan;
    private final LocalDate date;
    private final String dateText;
    private final Path own;
    private final WholeFile file;
    private final OutputStream out;
    private final Sheet table;

    StatementFiles(final Books books, final SettlementPlan plan, final Run run, final Path directory) throws IOException {
        this.plan = plan;
        this.books = books;
        this.run = run;
        date = run.bookDate();
        dateText = date.toString();
        own = plan.statementFiles() == null ? null : OwnerOnly.createDirectory(directory.resolve(Outbox.STATEMENTS + date));
        file = new WholeFile(directory.resolve(Outbox.STATEMENTS + date + ".csv"));
        out = new BufferedOutputStream(file.stream(), Spool.BUFFER_BYTES);
        table = SheetFormat.CSV.open(out, "statements", COLUMNS);
    }

    void add(final MerchantSettlement settlement) throws IOException {
        final String account = Long.toString(settlement.id());
        table.text(dateText).text(account).text(settlement.merchant.party().name()).text(plan.currency());
        for (final long amount : settlement.lines) {
            table.amount(amount, plan.decimals());
        }
        table.amount(settlement.payout(), plan.decimals()).text(number(settlement)).amount(settlement.proceeds.notDue, plan.decimals())
            .amount(settlement.withheld, plan.decimals()).endRow();
    }

    /** Writes the files of some merchants of a chunk. Any thread. */
    void writeOwn(final List<MerchantSettlement> settlements, final MerchantRows recent, final int chunk) throws IOException {
        final Map<Long, HtmlStatement> pages = new HashMap<>();
        for (final MerchantSettlement settlement : own == null ? List.<MerchantSettlement>of() : settlements) {
            final long account = settlement.id();
            final Path path = own.resolve(account + "." + plan.statementFiles());
            if (plan.statementFiles().equals("html")) {
                pages.put(account, new HtmlStatement(books, plan, run, settlement, path).begin(recent.sinceNs(account)));
            } else {
                writeSheet(path, settlement);
            }
        }
        recent.read(chunk, false, pages);
        for (final HtmlStatement page : pages.values()) {
            page.finish();
        }
    }

    void finish() throws IOException {
        table.finish();
        out.flush();
        file.complete();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private String number(final MerchantSettlement settlement) {
        return settlement.payout() == 0 ? null : new PayoutNumber(date, settlement.id(), false).toString();
    }

    private void writeSheet(final Path path, final MerchantSettlement settlement) throws IOException {
        try (OutputStream stream = new BufferedOutputStream(Files.newOutputStream(path))) {
            final Sheet sheet = SheetFormat.of(path).open(stream, "statement " + date, List.of("line", "amount", "note"));
            sheet.text("merchant").text(null).text(settlement.merchant.party().name()).endRow();
            sheet.text("account").text(null).text(Long.toString(settlement.id())).endRow();
            sheet.text("book date").text(null).text(dateText).endRow();
            sheet.text("currency").text(null).text(plan.currency()).endRow();
            for (final Line line : Line.ALL) {
                sheet.text(line.text()).amount(settlement.line(line), plan.decimals()).text(null).endRow();
            }
            sheet.text("payout").amount(settlement.payout(), plan.decimals()).text(number(settlement)).endRow();
            sheet.text("not due yet").amount(settlement.proceeds.notDue, plan.decimals()).text("in a later statement").endRow();
            if (settlement.withheld > 0) {
                sheet.text("withheld").amount(settlement.withheld, plan.decimals()).text("part of what is carried forward")
                    .endRow();
            }
            sheet.finish();
        }
    }
}

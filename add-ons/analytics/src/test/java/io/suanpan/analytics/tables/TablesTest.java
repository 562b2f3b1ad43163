package io.suanpan.analytics.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.suanpan.analytics.ModelJournal;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables of random journals, compared with the model of the ledger. Day-cuts stand anywhere in an entry. */
class TablesTest {
    private static final JournalProgress UNSEEN = (documents, sequence, bytes, totalBytes) -> {};
    private static final int FIRST_DATE = 20_000;
    private static final int BATCHES_A_DAY = 60;
    private static final String SIDES = """
        select book_date, debit_account_id as id, 0 as dp, amount as d, 0 as cp, 0 as c from postings
        union all select book_date, credit_account_id, 0, 0, 0, amount from postings
        union all select book_date, debit_account_id, pending, 0, 0, 0 from hold_changes
        union all select book_date, credit_account_id, 0, 0, pending, 0 from hold_changes
        """;

    @TempDir
    private Path home;

    private final List<String> closings = new ArrayList<>();
    private int date;
    private int openHolds;

    @Test
    @Tag(Campaign.SCALED)
    void shouldAddUpToTheModelsBalancesOfEveryBookDateHoweverTheFilesWereMade() throws Exception {
        final long seed = Seeds.next(TablesTest.class);
        final OrderStream orders = new OrderStream(seed).confirming();
        final SplittableRandom random = new SplittableRandom(seed);
        final JournalFiles files = JournalFiles.of(home.resolve("data"));
        final ParquetFolder folder = new ParquetFolder(home.resolve("it's [a] b=c*"), true);
        try (ModelJournal journal = new ModelJournal(files.directory()); Duck duck = new Duck(home.resolve("spill"))) {
            journal.write(List.of(OrderStream.opening()));
            for (int day = 0; day < Campaign.size(3, 8); day++) {
                for (int batch = 0; batch < BATCHES_A_DAY || journal.holds() == 0; batch++) {
                    journal.passMs(random.nextInt(300));
                    orders.onResults(journal.write(List.of(orders.batch(RulesVersion.NEWEST))));
                }
                cut(journal, orders, 1 + random.nextInt(2));
                if (day % 2 == 0) {
                    new FolderWriter(files, Start.behind(folder, folder.days(duck), 0), folder).partRows(200).write(duck, UNSEEN);
                }
            }
            openHolds = journal.holds();
        }

        try (Database continued = new Database(home); Database replayed = new Database(home)) {
            continued.load(folder, files, 0, true, UNSEEN);
            replayed.load(new ParquetFolder(home.resolve("none"), true), files, 0, false, UNSEEN);

            requireSums(continued);
            for (final String table : List.of("postings", "payments", "refunds", "declines", "holds", "closing_balances", "book_dates")) {
                assertFalse(rows(continued, "from " + table).isEmpty(), table);
                assertEquals(rows(replayed, "from " + table + " order by all"), rows(continued, "from " + table + " order by all"), table);
            }
        }
    }

    private void requireSums(final Database books) throws SQLException {
        assertEquals(closings, rows(books, "select coalesce(book_date - date '1970-01-01', 0), account_id, debits_pending, debits_posted,"
            + " credits_pending, credits_posted from closing_balances order by 1, 2"));
        assertEquals(closings, rows(books, "select coalesce(b.book_date - date '1970-01-01', 0), account_id, coalesce(sum(dp), 0),"
            + " coalesce(sum(d), 0), coalesce(sum(cp), 0), coalesce(sum(c), 0) from book_dates b cross join accounts left join (" + SIDES
            + ") s on id = account_id and (s.book_date is null or s.book_date <= b.book_date) where b.closed group by 1, 2 order by 1, 2"));
        assertEquals(rows(books, "select book_date, sum(debits_posted), sum(credits_pending) from closing_balances group by 1 order by 1"),
            rows(books, "select book_date, sum(debits_posted), sum(credits_pending) from trial_balances group by 1 order by 1"));
        assertEquals(rows(books, "select " + openHolds + ", sum(debits_pending) from accounts"),
            rows(books, "select count(*), coalesce(sum(remaining), 0) from holds where status = 'open'"));
        assertEquals(rows(books, "select count(*), count(*) from postings"), rows(books, "select (select count(distinct transfer_id) from"
            + " postings), sum(legs) from (select legs from payments union all select legs from refunds)"));
    }

    /** Writes an entry with payments before, between and after its day-cuts. It asks the model for all balances at each cut. */
    private void cut(final ModelJournal journal, final OrderStream orders, final int cuts) {
        final List<List<Command>> entry = new ArrayList<>(List.of(orders.batch(RulesVersion.NEWEST)));
        final List<Integer> closed = new ArrayList<>();
        for (int i = 0; i < cuts; i++) {
            closed.add(date);
            date = Math.max(date + 1 + i, FIRST_DATE);
            entry.add(Stream.concat(Stream.of(Command.of(Operation.DAY_CUT).bookDate(date).build()),
                LongStream.rangeClosed(1, OrderStream.ACCOUNTS).mapToObj(id -> Command.of(Operation.LOOKUP_ACCOUNT).id(id).build()))
                .toList());
            entry.add(
                List.of(Command.of(Operation.TRANSFER).id(new Id128(1, date)).debitAccountId(1).creditAccountId(2).amount(7).ledger(156)
                    .code(1).build()));
            entry.add(orders.batch(RulesVersion.NEWEST));
        }
        final List<Result> results = journal.write(entry);
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).operation() == Operation.DAY_CUT) {
                final int day = closed.removeFirst();
                results.subList(i + 1, i + 1 + OrderStream.ACCOUNTS).stream().map(result -> result.account().balances())
                    .forEach(account -> closings.add(List.of(day, account.accountId(), account.debitsPending(), account.debitsPosted(),
                        account.creditsPending(), account.creditsPosted()).toString()));
            }
        }
    }

    static List<String> rows(final Database books, final String query) throws SQLException {
        return books.duck().list(query, row -> {
            final List<String> values = new ArrayList<>();
            for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                values.add(row.getString(i));
            }
            return values.toString();
        });
    }
}

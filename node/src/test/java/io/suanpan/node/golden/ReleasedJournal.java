package io.suanpan.node.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.entry.EntryView;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks of the tools that read the journal of a released build, before or after a migration. */
final class ReleasedJournal {
    private static final List<String> DATES = List.of("2024-03-01", "2024-03-02", "2024-03-03");

    private ReleasedJournal() {}

    /** Replays a journal. Each command must have the result that the released build gave. */
    static void requireResults(final ReleasedData data, final JournalFiles files) throws IOException {
        final Set<String> missing = new HashSet<>(data.lines("results.txt"));
        final LedgerReplay replay = new LedgerReplay(new Ledger(LedgerContext.of(JournaledParameters.read(files))));
        try (JournalReader reader = JournalReader.open(files, 1, Long.MAX_VALUE)) {
            while (reader.next()) {
                final EntryView entry = reader.entry();
                replay.onEntry(entry.frames(), entry.digestSequence(), entry.digest(), entry.bookDate());
                final FrameWindow results = replay.results();
                for (int i = 0; i < results.count(); i++) {
                    final ResultCode code = ResultCode.ofNumber(ResultFrame.resultCode(results.buffer(), results.offset(i)));
                    missing.remove((entry.firstSequence() + i) + " " + code.text());
                }
            }
        }
        assertEquals(Set.of(), missing);
    }

    /** Exports each book date again. The lines must begin with the old ones, and old and new files must pass the audit together. */
    static void requireExports(final ReleasedData data, final String journal) throws IOException {
        for (final String date : DATES) {
            data.run(0, "export " + journal + " --book-date " + date + " --out @new-" + date + ".csv");
            final List<String> old = data.lines(date + ".csv");
            final List<String> exported = data.lines("new-" + date + ".csv");
            assertEquals(old.size(), exported.size());
            for (int i = 0; i < old.size() - 1; i++) {
                assertTrue(exported.get(i).startsWith(old.get(i)), exported.get(i));
            }
        }
        data.run(0, "audit --export @2024-03-01.csv @2024-03-02.csv @new-2024-03-03.csv");
    }

    /** Checks the signatures and all digests, and audits the newest snapshot from the first command. */
    static void requireAudit(final ReleasedData data, final String journal) {
        data.run(0, "journal verify " + journal + (data.path("public.pem").toFile().exists() ? " --public-key @public.pem" : ""));
        data.run(0, "audit " + journal);
    }
}

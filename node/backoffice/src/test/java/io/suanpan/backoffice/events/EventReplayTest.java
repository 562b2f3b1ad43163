package io.suanpan.backoffice.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.export.BusyStreams;
import io.suanpan.backoffice.export.WrittenJournal;
import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.command.TrialBalanceRecord;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.books.GroupTable;
import io.suanpan.engine.model.Stamped;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.CommandStream;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalReader;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events of random journals, compared with the answers that the ledger gave. */
class EventReplayTest {
    @TempDir
    private Path home;

    @Test
    @Tag(Campaign.SCALED)
    void shouldReportEachAnswerOnceAndAddUpToTheBooks() {
        for (int round = 0; round < Campaign.size(6, 40); round++) {
            final CommandStream stream = BusyStreams.next(EventReplayTest.class, seed -> new CommandStream(seed).confirming());
            final Path data = home.resolve("data-" + round);
            final List<Result> results = new ArrayList<>();
            final List<Stamped> sent = new ArrayList<>();
            try (WrittenJournal journal = new WrittenJournal(data, stream.world().context())) {
                for (final List<Stamped> batch : stream.batches(3_000)) {
                    sent.addAll(batch);
                    results.addAll(journal.write(batch));
                }
            }
            final EventReplay replay = EventReplay.fromBeginning(JournalFiles.of(data));
            final List<BookEvent> events = new ArrayList<>();
            try (JournalReader reader = JournalReader.open(data, 1, Long.MAX_VALUE)) {
                while (reader.next()) {
                    events.addAll(replay.apply(reader.entry()));
                }
            }

            assertEquals(events.stream().sorted(Comparator.comparingLong(BookEvent::sequence).thenComparingInt(BookEvent::index)).toList(),
                events);
            requireAnswers(sent, results, events);
            final AddedEvents added = new AddedEvents();
            events.forEach(added::add);
            added.requireBalancesOf(replay.ledger());
        }
    }

    private static void requireAnswers(final List<Stamped> sent, final List<Result> results, final List<BookEvent> events) {
        final List<Long> done = new ArrayList<>();
        for (int i = 0; i < sent.size(); i++) {
            final Result result = results.get(i);
            final Operation operation = sent.get(i).command().operation();
            if (result.code() == ResultCode.OK && !operation.isRead() && !operation.isOfNodes() && !result.details().dryRun()) {
                done.add(sent.get(i).sequence());
            }
        }
        final Set<Long> reported = new TreeSet<>();
        for (final BookEvent event : events) {
            if (event instanceof PaymentEvent payment) {
                payment.legs().forEach(leg -> reported.add(leg.posting().sequence()));
            } else if (event instanceof DeclineEvent decline) {
                final int at = (int) decline.sequence() - 1 + (decline.isEntry() ? Math.max(0, decline.leg() - 1) : 0);
                assertEquals(results.get(at).code(), decline.result());
                assertEquals(results.get(at).figures(), decline.figures());
            } else if (!(event instanceof ExpiryEvent)) {
                assertTrue(reported.add(event.sequence()));
            }
        }
        assertEquals(done, List.copyOf(reported));
        assertTrue(events.stream().anyMatch(DeclineEvent.class::isInstance));
    }

    @Test
    void shouldKeepTheOrderOfVersionsIfAHoldExpiresBetweenTwoLegs() {
        final long dueNs = 3 + 1_000_000_000L;
        final Command leg = Command.of(Operation.TRANSFER).debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(1).build();
        try (WrittenJournal journal = new WrittenJournal(home, new LedgerContext().accounts(10).transfers(100).holds(10))) {
            journal.write(List.of(new Stamped(account(1), 1, 1), new Stamped(account(2), 2, 2),
                new Stamped(leg.as(Operation.HOLD).id(7).timeoutS(1).build(), 3, 3)));
            journal.write(List.of(new Stamped(leg.toBuilder().id(8).flags(TransferFlags.LINKED).build(), dueNs - 1, 4),
                new Stamped(leg.toBuilder().id(LegIds.leg(Id128.of(8), 2)).build(), dueNs, 5)));
        }

        final List<BookEvent> events = eventsOf(home);

        final PaymentEvent payment = (PaymentEvent) events.get(3);
        assertEquals(List.of("transfer", "expiry", "transfer"), payment.movements().stream().map(Movement::kind).toList());
        assertEquals(2, payment.legs().size());
        assertEquals(List.of(new ExpiryEvent(5, 1, payment.movements().get(1), true, null)), events.subList(4, events.size()));
    }

    @Test
    void shouldHaveTheTotalsOfMoreDayCutsInOneEntryThanTheLedgerRemembers() {
        final List<Command> commands = new ArrayList<>(List.of(account(1), account(2)));
        for (int day = 1; day <= 2 * GroupTable.CLOSINGS; day++) {
            commands.add(Command.of(Operation.TRANSFER).id(day).debitAccountId(1).creditAccountId(2).amount(1).ledger(156).code(1).build());
            commands.add(Command.of(Operation.DAY_CUT).bookDate(day).build());
        }
        try (WrittenJournal journal = new WrittenJournal(home, new LedgerContext().accounts(10).transfers(1_000).holds(10))) {
            journal.write(IntStream.range(0, commands.size()).mapToObj(i -> new Stamped(commands.get(i), i + 1L, i + 1L)).toList());
        }

        final List<DayCutEvent> cuts = eventsOf(home).stream().filter(DayCutEvent.class::isInstance).map(DayCutEvent.class::cast).toList();

        assertEquals(2 * GroupTable.CLOSINGS, cuts.size());
        cuts.forEach(cut -> assertEquals(cut.bookDate(), cut.totals().get(0).debitsPosted().intValue()));
    }

    private static Command account(final long id) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build();
    }

    private static List<BookEvent> eventsOf(final Path data) {
        final EventReplay replay = EventReplay.fromBeginning(JournalFiles.of(data));
        final List<BookEvent> events = new ArrayList<>();
        try (JournalReader reader = JournalReader.open(data, 1, Long.MAX_VALUE)) {
            while (reader.next()) {
                events.addAll(replay.apply(reader.entry()));
            }
        }
        return events;
    }

    /** Books from nothing but the changes in events. */
    private static final class AddedEvents {
        private final Map<Long, Balances> balances = new HashMap<>();
        private final Map<Long, Command> openings = new HashMap<>();
        private int bookDate;

        void add(final BookEvent event) {
            if (event instanceof PaymentEvent payment) {
                payment.movements().forEach(this::add);
            } else if (event instanceof ExpiryEvent expiry && !expiry.isInPayment()) {
                add(expiry.movement());
            } else if (event instanceof ChangeEvent change && change.command().operation() == Operation.OPEN_ACCOUNT) {
                openings.put(change.command().id().lo(), change.command());
                balances.put(change.command().id().lo(), new Balances(change.command().id().lo(), 0, 0, 0, 0, 0));
            } else if (event instanceof DayCutEvent cut) {
                assertEquals(bookDate, cut.closedBookDate());
                assertEquals(totals(), cut.totals());
                bookDate = cut.bookDate();
            }
            assertEquals(bookDate, event.bookDate());
        }

        private void add(final Movement movement) {
            add(movement.posting().debit(), movement.pending(), movement.posted(), 0, 0, movement.posting().debitUnconfirmedChange());
            add(movement.posting().credit(), 0, 0, movement.pending(), movement.posted(), movement.posting().creditUnconfirmedChange());
        }

        private void add(final Balances after, final long... changes) {
            final Balances before = balances.put(after.accountId(), after);
            assertEquals(after, new Balances(before.accountId(), before.version() + 1, before.debitsPending() + changes[0],
                before.debitsPosted() + changes[1], before.creditsPending() + changes[2], before.creditsPosted() + changes[3],
                before.unconfirmed() + changes[4]));
        }

        private List<TrialBalanceRecord> totals() {
            final Map<Long, TrialBalanceRecord> rows = new TreeMap<>();
            openings.forEach((id, opening) -> {
                final Balances own = balances.get(id);
                rows.merge(Integer.toUnsignedLong(opening.ledger()) << 16 | opening.code(),
                    new TrialBalanceRecord(opening.ledger(), opening.code(), BigInteger.valueOf(own.debitsPending()),
                        BigInteger.valueOf(own.debitsPosted()), BigInteger.valueOf(own.creditsPending()),
                        BigInteger.valueOf(own.creditsPosted())),
                    (a, b) -> new TrialBalanceRecord(a.ledger(), a.code(), a.debitsPending().add(b.debitsPending()),
                        a.debitsPosted().add(b.debitsPosted()), a.creditsPending().add(b.creditsPending()),
                        a.creditsPosted().add(b.creditsPosted())));
            });
            return List.copyOf(rows.values());
        }

        void requireBalancesOf(final Ledger ledger) {
            final AccountWalk account = new AccountWalk(ledger);
            while (account.next()) {
                assertEquals(account.balances(), balances.get(account.id()));
            }
            assertEquals(ledger.accounts(), balances.size());
        }
    }
}

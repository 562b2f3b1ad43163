package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.host.BooksCheck;
import io.suanpan.engine.host.BooksMark;
import io.suanpan.engine.host.BooksVerdict;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.state.StateScalars;
import io.suanpan.engine.state.StateTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Identity, epoch, and the comparison of a ledger with what a client has seen. */
class TimelineTest {
    private static final long START_NS = 1_700_000_000_000_000_000L;
    private static final long MS = 1_000_000;
    private static final long MINUTE = 60_000 * MS;
    private static final Command READ = Command.of(Operation.LOOKUP_ACCOUNT).id(1).build();

    private final CommandBatch batch = new CommandBatch(8);
    private final UnsafeBuffer results = new UnsafeBuffer(new byte[8 * ResultFrame.BYTES]);

    private static Ledger empty() {
        return new Ledger(new LedgerContext().accounts(10).transfers(10).holds(10));
    }

    /** Applies one entry, and returns what a client sees of its last command. */
    private BooksMark apply(final Ledger ledger, final long timeNs, final Command... commands) {
        batch.clear();
        List.of(commands).forEach(command -> command.encode(batch));
        final FrameWindow frames = new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), batch.count());
        Numbering.number(frames, timeNs, ledger.sequence(), ledger.timestamp(), ledger.rules());
        ledger.apply(frames, new FrameWindow(ResultFrame.BYTES).wrap(results, batch.count()));
        return new BooksMark(ledger.lineage().identity(), ledger.sequence(), ledger.timestamp());
    }

    private static Ledger copy(final Ledger ledger) {
        final StateScalars scalars = new StateScalars();
        ledger.state.note(scalars);
        final Ledger copy = empty();
        copy.size(scalars);
        for (final StateTable table : ledger.tables().list()) {
            if (table.name().equals("timeline")) { // these books have nothing else
                final long[] words = new long[table.words()];
                table.copy(0, words, 0, words.length);
                copy.tables().list().get(table.number()).write(0, words, 0, words.length);
            }
        }
        copy.restore(ledger.sequence(), ledger.timestamp(), ledger.digest(), scalars);
        return copy;
    }

    private static BooksVerdict check(final Ledger ledger, final BooksMark seen, final long newest) {
        final LedgerProgress progress = new LedgerProgress();
        progress.publish(ledger, 0);
        return new BooksCheck(progress).check(seen, newest);
    }

    @Test
    void shouldGetAnIdentityWithItsFirstCommandOrItsUpgrade() {
        final Ledger fresh = empty();
        assertEquals(Lineage.NONE, fresh.lineage());
        final long identity = apply(fresh, START_NS, READ).identity();
        assertNotEquals(0, identity);
        assertEquals(identity, apply(copy(fresh), START_NS + MS, READ).identity());

        final Ledger old = empty();
        old.rules(RulesVersion.V2);
        assertEquals(0, apply(old, START_NS, READ).identity());
        assertTrue(old.tables().list().stream().noneMatch(table -> table.name().equals("timeline")), "a released build must load it");
        assertTrue(old.lineage().equals(Lineage.NONE) && fresh.lineage().isForeign(
            apply(old, START_NS + MS, Command.of(Operation.UPGRADE).id(RulesVersion.V3.number()).build()).identity()));
    }

    @Test
    void shouldBeginAnEpochWithEachRestore() {
        final Ledger ledger = empty();
        final BooksMark last = apply(ledger, START_NS, READ, READ);
        final Ledger other = copy(ledger);
        apply(ledger, START_NS + MS, Act.RESTORED.command());
        apply(other, START_NS + MINUTE, READ, Act.RESTORED.command());
        assertEquals(new Lineage(last.identity(), START_NS + MS, 2, last.timestamp(), true), copy(ledger).lineage());
        assertEquals(new Lineage(last.identity(), START_NS + MINUTE + 1, 3, START_NS + MINUTE, true), other.lineage());

        apply(ledger, START_NS + MINUTE, Act.OPENED.command());
        assertFalse(copy(ledger).lineage().isClosed());
        assertEquals(START_NS + MS, ledger.lineage().epoch());
    }

    @Test
    void shouldTellALaggingNodeFromBooksThatAreForeignOrHaveGoneBack() {
        final Ledger ledger = empty();
        final BooksMark first = apply(ledger, START_NS, READ);
        final Ledger earlier = copy(ledger);
        final BooksMark seen = apply(ledger, START_NS + MINUTE, READ, READ);
        final Ledger foreign = empty();
        apply(foreign, START_NS + 1, READ, READ, READ, READ);

        assertEquals(BooksVerdict.SAME, check(earlier, first, 0));
        assertEquals(BooksVerdict.BEHIND, check(earlier, seen, Long.MAX_VALUE));
        assertEquals(BooksVerdict.BEHIND, check(empty(), seen, Long.MAX_VALUE));
        assertEquals(BooksVerdict.BEHIND, check(earlier, seen, seen.sequence()));
        assertEquals(BooksVerdict.GONE_BACK, check(earlier, seen, seen.sequence() - 1));
        assertEquals(BooksVerdict.GONE_BACK, check(earlier, seen, 0));
        assertEquals(BooksVerdict.FOREIGN, check(empty(), seen, 0));
        assertEquals(BooksVerdict.FOREIGN, check(foreign, seen, Long.MAX_VALUE));
        assertEquals(BooksVerdict.GONE_BACK, check(foreign, new BooksMark(0, seen.sequence(), seen.timestamp()), 0));
    }

    @Test
    void shouldKnowAShortLossOfLongAgo() {
        final Ledger ledger = empty();
        BooksMark kept = null;
        for (int i = 0; i < 100; i++) {
            kept = apply(ledger, START_NS + i * MS * 20, READ);
        }
        final Ledger restarted = copy(ledger);
        final BooksMark lost = apply(ledger, kept.timestamp() + MS, READ);
        restarted.timeSamples().onBreak();
        for (int i = 0; i < 20_000; i++) {
            apply(restarted, kept.timestamp() + 2 * MS + i * MS * 5 * (i / 100 + 1), READ);
            if (i % 200 == 199) {
                restarted.timeSamples().onBreak();
            }
        }

        assertEquals(BooksVerdict.GONE_BACK, check(copy(restarted), lost, 0));
        assertEquals(BooksVerdict.SAME, check(restarted, kept, 0));
    }

    /** The machine's snapshot has its memory too, so the node's clock continues from there, or has been set meanwhile. */
    @ParameterizedTest
    @ValueSource(longs = {MS, 10 * MINUTE})
    void shouldKnowALostCommandLongAfterOthersHaveTakenItsSequence(final long pauseNs) {
        final Random random = new Random(pauseNs);
        final Ledger ledger = empty();
        final List<BooksMark> kept = new ArrayList<>(List.of(apply(ledger, START_NS, READ)));
        final Ledger resumed = copy(ledger);
        final BooksMark lost = apply(ledger, START_NS + 5 * MINUTE, READ, READ, READ);

        long now = START_NS + pauseNs;
        for (int i = 0; i < 20_000; i++, now += random.nextInt(i % 7 == 0 ? 3_000 : 20) * MS) {
            kept.add(apply(resumed, now, READ, READ));
        }
        final Ledger restarted = copy(resumed);
        assertEquals(BooksVerdict.GONE_BACK, check(restarted, lost, 0));
        kept.forEach(seen -> assertFalse(restarted.timeSamples().contradicts(seen.sequence(), seen.timestamp()), seen::text));
    }

    @ParameterizedTest
    @CsvSource({"V3, false, 0", "V3, true, 0", "V4, false, 2", "V4, true, 2"})
    void shouldKeepHoldsWhileTheBooksAreClosed(final RulesVersion rules, final boolean hasHistory, final int kept) {
        final List<Posting> postings = new ArrayList<>();
        final Ledger ledger = new Ledger(new LedgerContext().accounts(4).transfers(1 << 18).holds(4).remembersAll(hasHistory).conclude(),
            postings::add);
        ledger.rules(rules);
        final CommandBuilder open = Command.of(Operation.OPEN_ACCOUNT).ledger(1).code(1);
        final CommandBuilder hold = Command.of(Operation.HOLD).debitAccountId(1).creditAccountId(2).amount(5).ledger(1).code(1).timeoutS(1);
        apply(ledger, START_NS, open.id(1).build(), open.id(2).build(), hold.id(1).build(), hold.id(2).build());

        apply(ledger, START_NS + MINUTE, Act.RESTORED.command(), READ);
        assertEquals(kept, ledger.holds());
        assertEquals(Long.MAX_VALUE, HoldWalk.nextExpiryNs(ledger));

        apply(ledger, START_NS + 2 * MINUTE, Command.of(Operation.CAPTURE).id(3).reference(Id128.of(1)).amount(5).build(),
            Act.OPENED.command(), READ);
        assertEquals(0, ledger.holds());
        assertEquals(kept == 0 ? 2 : 1, postings.stream().filter(Posting::expired).count());
        assertEquals(postings.stream().sorted(Comparator.comparingLong(Posting::timestamp)).toList(), postings);
    }
}

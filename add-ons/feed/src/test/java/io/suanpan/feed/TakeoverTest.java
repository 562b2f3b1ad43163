package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.events.SavedReplays;
import io.suanpan.feed.format.Cursor;
import io.suanpan.feed.format.Parcel;
import io.suanpan.feed.sink.Mark;
import io.suanpan.feed.sink.SharedSink;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.serve.ShutdownSignal;
import io.suanpan.standalone.notes.FeedNotes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A feed that was fenced out, beside another feed whose marks the test writes. */
class TakeoverTest {
    private static final int LONG = 3 * Feed.LOOKS;
    /** Places after each entry of the journal. */
    private static final List<Cursor> PLACES = new ArrayList<>();

    @TempDir
    private static Path data;

    private static List<String> ids;

    @TempDir
    private Path home;

    @BeforeAll
    static void pay() throws InterruptedException {
        try (TestBooks books = new TestBooks(data, "")) {
            books.order(LONG);
            books.fill(1);
        }
        ids = RunningFeed.once(data, "").stream().map(Events::idOf).toList();
        try (Source source = new Source(JournalFiles.of(data), false)) {
            source.load(Start.after(Cursor.BEGINNING), null);
            while (source.next() != null) {
                PLACES.add(source.place());
            }
        }
    }

    @Test
    void shouldWaitWhileTheOtherFeedMovesAndContinueBehindItsLastCommit() throws Exception {
        assertEquals(LONG - 1 + Feed.LOOKS, looksUntilTakeover(PLACES.subList(0, LONG - 1), PLACES.get(LONG)));
    }

    @Test
    void shouldWaitWhileTheOtherFeedRenewsItsCursorOnQuietBooks() throws Exception {
        final Cursor end = PLACES.get(PLACES.size() - 1);

        assertEquals(LONG + Feed.LOOKS, looksUntilTakeover(Collections.nCopies(LONG, end), end));
    }

    @Test
    void shouldTakeOverFromAFeedWhoseNodeStandsStill() throws Exception {
        assertEquals(Feed.LOOKS, looksUntilTakeover(Collections.nCopies(LONG, PLACES.get(LONG)), PLACES.get(LONG)));
    }

    @Test
    void shouldFollowACursorThatWasSetBack() throws Exception {
        assertEquals(2 + Feed.LOOKS, looksUntilTakeover(List.of(PLACES.get(LONG), PLACES.get(2)), PLACES.get(1)));
    }

    /** Also requires that the feed then sends exactly the events behind the last cursor. */
    private int looksUntilTakeover(final List<Cursor> seen, final Cursor last) throws IOException, InterruptedException {
        final Script sink = new Script(seen, last);
        try (Source source = new Source(JournalFiles.of(data), false)) {
            final Progress progress = new Progress(new FeedNotes(home), "feed");
            assertTrue(feed(false, source, progress).start(sink));
            feed(true, source, progress).follow(sink);
        }
        assertEquals(ids.stream().filter(id -> Cursor.parse(id).sequence() > last.sequence()).toList(), sink.sent);
        return sink.looks;
    }

    private Feed feed(final boolean isOnce, final Source source, final Progress progress) {
        return new Feed(new Feed.Settings(Start.after(Cursor.BEGINNING), false, isOnce, Selection.of(List.of(), false), 0, 0), source,
            new SavedReplays(home),
            progress, new ShutdownSignal());
    }

    /** Shows one cursor at each look, and then stands still. */
    private static final class Script implements SharedSink {
        private final List<Cursor> seen;
        private final Cursor last;
        private final List<String> sent = new ArrayList<>();
        private int looks;

        Script(final List<Cursor> seen, final Cursor last) {
            this.seen = seen;
            this.last = last;
        }

        @Override
        public Cursor open(final boolean forgets) {
            return seen.get(0);
        }

        @Override
        public boolean wasFenced() {
            return true;
        }

        @Override
        public Mark look() {
            final int index = Math.min(looks++, seen.size() - 1);
            return new Mark(seen.get(index), "other", index, 0);
        }

        @Override
        public Cursor takeOver(final boolean forgets) {
            return last;
        }

        @Override
        public void send(final Parcel parcel) {
            for (int i = 0; i < parcel.count(); i++) {
                sent.add(parcel.id(i));
            }
        }

        @Override
        public void commit(final Cursor place) {}

        @Override
        public void close() {}
    }
}

package io.suanpan.standalone.notes;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notes of the feeds that follow a data directory: {@code feeds/NAME/progress}. Each feed writes its own. Any thread, any process. */
public final class FeedNotes {
    private static final Logger LOG = LoggerFactory.getLogger(FeedNotes.class);
    private static final String FILE = "progress";
    /** Name that stands for all feeds while their directory cannot be read. */
    private static final String UNREADABLE = "unreadable";
    private static final Pattern TEXT = Pattern
        .compile("sequence=(\\d{1,18})\ncomplete_ms=(\\d{1,18})\nneeds_after=(\\d{1,18})\n(?:refused=(\\d{1,9})\n)?");

    private final Path data;

    /** Uses the notes of a data directory. */
    public FeedNotes(final Path data) {
        this.data = data;
    }

    /** Directory of a feed, which need not exist. */
    public Path directory(final String name) {
        return data.resolve("feeds").resolve(name);
    }

    /** Replaces the note of a feed. */
    public void write(final FeedNote note) throws IOException {
        DurableFiles.write(DurableFiles.createDirectories(directory(note.name())).resolve(FILE),
            "sequence=" + note.sequence() + "\ncomplete_ms=" + note.completeMs() + "\nneeds_after=" + note.needsAfter()
                + "\nrefused=" + note.refused() + '\n');
    }

    /** All notes, by name. One that cannot be read counts as that of a feed that has delivered nothing. */
    public List<FeedNote> list() {
        try (Stream<Path> feeds = FileLookup.isDirectory(directory("")) ? Files.list(directory("")) : Stream.empty()) {
            return feeds.map(feed -> feed.getFileName().toString()).sorted()
                .filter(name -> FeedNote.NAME.matcher(name).matches() && FileLookup.exists(directory(name).resolve(FILE))).map(this::read)
                .toList();
        } catch (final IOException | UncheckedIOException e) {
            LOG.debug("Cannot list the feeds", e);
            return List.of(new FeedNote(UNREADABLE, 0, 0, 0, 0));
        }
    }

    private FeedNote read(final String name) {
        try {
            final Matcher text = TEXT.matcher(Files.readString(directory(name).resolve(FILE)));
            if (text.lookingAt()) {
                return new FeedNote(name, Long.parseLong(text.group(1)), Long.parseLong(text.group(2)), Long.parseLong(text.group(3)),
                    text.group(4) == null ? 0 : Integer.parseInt(text.group(4)));
            }
        } catch (final IOException e) {
            LOG.debug("Cannot read the progress of the feed {}", name, e);
        }
        return new FeedNote(name, 0, 0, 0, 0);
    }

    /** Sequence up to which no feed needs the journal. */
    public long readUpTo() {
        return list().stream().mapToLong(FeedNote::needsAfter).min().orElse(Long.MAX_VALUE);
    }

    /** Logs an error for each feed that needs commands which have just been deleted, up to a sequence. */
    public void reportDeleted(final long sequence) {
        list().stream().filter(note -> note.needsAfter() < sequence).forEach(note -> LOG.error(
            "THE JOURNAL WAS DELETED AHEAD OF THE FEED {}: it needs the commands after sequence {}, and those up to {} are gone. Start"
                + " it with --archive, or on another member",
            note.name(), note.needsAfter(), sequence));
    }
}

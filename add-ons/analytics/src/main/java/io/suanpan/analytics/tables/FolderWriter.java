package io.suanpan.analytics.tables;

import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.backoffice.events.DayCutEvent;
import io.suanpan.backoffice.events.EventReplay;
import io.suanpan.backoffice.postings.BrokenChainException;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.node.cli.VerbException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Replays a journal from a start on, and writes its book dates into a folder. For one use. */
public final class FolderWriter {
    /** Rows of all tables that wait in memory, and so the most rows of a file. */
    private static final int PART_ROWS = 1 << 20;
    private static final int DAY_CUT = Operation.DAY_CUT.number();

    private final JournalFiles files;
    private final Start start;
    private final ParquetFolder target;
    private final List<Day> written = new ArrayList<>();
    private int partRows = PART_ROWS;
    private int upTo = Integer.MAX_VALUE;
    private Consumer<Day> listener = day -> {};
    private EventReplay replay;
    private Stage stage;
    private boolean isStarted;
    private boolean isOver;
    /** Sequence of the state that was loaded or saved last. */
    private long saved;

    /**
     * Prepares the work.
     *
     * @param target the folder of the start gets only closed dates, and the state from which the next replay goes on. Any other folder
     *               gets the open date too
     */
    public FolderWriter(final JournalFiles files, final Start start, final ParquetFolder target) {
        this.files = files;
        this.start = start;
        this.target = target;
    }

    /** Ends the work with the close of a book date, given as an epoch day. */
    public FolderWriter upTo(final int date) {
        upTo = date;
        return this;
    }

    /** Sets a receiver of each book date that is complete. */
    public FolderWriter listener(final Consumer<Day> value) {
        listener = value;
        return this;
    }

    FolderWriter partRows(final int value) {
        partRows = value;
        return this;
    }

    /** Writes the files. Returns the book dates that they have. */
    public List<Day> write(final Duck duck, final JournalProgress progress) throws SQLException, IOException {
        replay = start.load(files);
        saved = replay.ledger().sequence();
        isStarted = start.isBeginning();
        try (Stage waiting = new Stage(duck, target, partRows);
            JournalReader reader = JournalReader.open(files, replay.ledger().sequence() + 1, Long.MAX_VALUE)) {
            stage = waiting;
            while (!isOver && reader.next()) {
                apply(reader);
                progress.onProgress(reader.documents(), reader.lastSequence(), reader.bytes(), reader.totalBytes());
            }
            if (reader.fault() != null) {
                throw VerbException.failed("the journal is damaged: " + reader.fault() + " (" + reader.place() + ")", null);
            }
            if (!isStarted) {
                throw start.missing(files);
            }
            if (!isExport() && !isOver) {
                written.add(stage.complete(null));
            }
            new StateRows(stage, replay.ledger()).addCurrent();
            stage.writeWhole(Table.ACCOUNTS);
            stage.writeWhole(Table.NAMES);
        }
        return written;
    }

    private boolean isExport() {
        return target.equals(start.folder());
    }

    private void apply(final JournalReader reader) throws SQLException, IOException {
        // An entry can go on after its day-cut, so the next replay needs the state before the entry.
        if (isExport() && isStarted && replay.ledger().sequence() > 0 && cutsDay(reader.entry().frames())) {
            target.states().write(replay);
            saved = replay.ledger().sequence();
        }
        try {
            add(replay.apply(reader.entry()));
        } catch (final ReplayException | BrokenChainException e) {
            throw !isStarted && start.after() != null ? start.missing(files)
                : VerbException.failed("the journal cannot be replayed: " + e.getMessage() + " (" + reader.place() + ")", e);
        }
        if (!isStarted && start.isMissedAt(replay.ledger().sequence())) {
            throw start.missing(files);
        }
        stage.writeIfFull();
    }

    private boolean cutsDay(final FrameWindow frames) {
        for (int i = 0; i < frames.count(); i++) {
            if (CommandFrame.operation(frames.buffer(), frames.offset(i)) == DAY_CUT
                && CommandFrame.bookDate(frames.buffer(), frames.offset(i)) > replay.ledger().bookDate()) {
                return true;
            }
        }
        return false;
    }

    private void add(final List<BookEvent> events) throws SQLException, IOException {
        final EventRows rows = new EventRows(stage);
        for (int i = 0; i < events.size() && !isOver; i++) {
            if (events.get(i) instanceof DayCutEvent cut) {
                rows.endChain();
                onCut(cut, events.subList(i + 1, events.size()));
            } else if (isStarted) {
                rows.add(events.get(i));
            }
        }
        rows.endChain();
    }

    private void onCut(final DayCutEvent cut, final List<BookEvent> later) throws SQLException, IOException {
        if (isStarted) {
            new StateRows(stage, replay.ledger()).addClosing(cut, later);
            final Day day = stage.complete(cut);
            if (isExport()) {
                target.states().deleteAllBut(saved);
            }
            written.add(day);
            listener.accept(day);
        }
        isStarted = isStarted || start.isAt(cut);
        isOver = isStarted && cut.bookDate() > upTo;
        stage.open(cut);
    }
}

package io.suanpan.backoffice.past;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.log.EntryHandler;
import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.engine.log.NoLog;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.entry.EntryView;
import org.agrona.concurrent.UnsafeBuffer;

/** Journal that ends at a limit. Does not keep new commands. */
final class PastLog extends NoLog {
    private final JournalFiles files;
    private final Until until;
    private final JournalProgress progress;
    private long lastSequence;
    private long lastTimestamp;

    PastLog(final JournalFiles files, final Until until, final JournalProgress progress) {
        this.files = files;
        this.until = until;
        this.progress = progress;
    }

    /** Last replayed command; 0 = none. */
    long lastSequence() {
        return lastSequence;
    }

    long lastTimestamp() {
        return lastTimestamp;
    }

    /** Notes sequence and time of the state before the replay. */
    void startsAt(final long sequence, final long timestamp) {
        lastSequence = sequence;
        lastTimestamp = timestamp;
    }

    @Override
    public boolean beginsInFormatOne() {
        return FormatOneParameters.are(JournaledParameters.read(files));
    }

    @Override
    public void replay(final long after, final EntryHandler handler) {
        try (JournalReader reader = JournalReader.open(files, after + 1, Long.MAX_VALUE)) {
            boolean goesOn = lastSequence < until.sequence();
            while (goesOn && reader.next()) {
                requireFollows(reader);
                goesOn = deliver(reader.entry(), handler);
                progress.onProgress(reader.documents(), lastSequence, reader.bytes(), reader.totalBytes());
            }
            if (reader.fault() != null) {
                throw new PastFailedException("the journal is damaged: " + reader.fault() + " (" + reader.place() + ")", null);
            }
            if (goesOn && until.isBySequence() && lastSequence < until.sequence()) {
                throw new PastFailedException("sequence " + until.sequence() + " does not exist: the journal ends at sequence "
                    + lastSequence + ringHint(reader), null);
            }
        }
    }

    private void requireFollows(final JournalReader reader) {
        final long first = reader.entry().firstSequence();
        if (first != lastSequence + 1) {
            throw new PastFailedException("the journal begins at sequence " + first + ", and no usable snapshot"
                + " goes back so far. Add the earlier files with --archive", null);
        }
    }

    private static String ringHint(final JournalReader reader) {
        final long inRing = reader.ringSequence();
        return inRing > reader.lastSequence()
            ? "; the commit ring has more, up to sequence " + inRing + ", which the next start writes into the journal" : "";
    }

    /** Passes on the commands of an entry that are within the limit; false if some are beyond it. */
    private boolean deliver(final EntryView entry, final EntryHandler handler) {
        final FrameWindow frames = entry.frames();
        final UnsafeBuffer buffer = frames.buffer();
        int count = 0;
        while (count < frames.count() && until.includes(
            CommandFrame.sequence(buffer, frames.offset(count)), CommandFrame.timestamp(buffer, frames.offset(count)))) {
            count++;
        }
        if (count > 0) {
            final FrameWindow included = count == frames.count() ? frames : cut(frames, count);
            handler.onEntry(included, entry.digestSequence(), entry.digest(), entry.bookDate());
            lastSequence = CommandFrame.sequence(buffer, frames.offset(count - 1));
            lastTimestamp = CommandFrame.timestamp(buffer, frames.offset(count - 1));
        }
        return count == frames.count();
    }

    private static FrameWindow cut(final FrameWindow frames, final int count) {
        final int last = frames.offset(count - 1);
        if ((CommandFrame.flags(frames.buffer(), last) & TransferFlags.LINKED) != 0
            && (CommandFrame.control(frames.buffer(), last) & CommandFrame.END_OF_BATCH) == 0) {
            throw new PastFailedException("sequence " + CommandFrame.sequence(frames.buffer(), last)
                + " is inside a linked chain. Its commands are applied together, so there is no state between them", null);
        }
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[frames.bytes()]);
        frames.copyTo(copy, 0);
        final int kept = keepReferences(copy, count);
        final int end = (kept - 1) * CommandFrame.BYTES;
        CommandFrame.control(copy, end, CommandFrame.control(copy, end) | CommandFrame.END_OF_BATCH | CommandFrame.END_OF_ENTRY);
        return new FrameWindow(CommandFrame.BYTES).wrap(copy, kept);
    }

    /** Moves the references, details and bounds of the first commands up behind them: results depend on them. Returns the new count. */
    private static int keepReferences(final UnsafeBuffer frames, final int count) {
        int kept = count;
        boolean isOpen = (CommandFrame.control(frames, (count - 1) * CommandFrame.BYTES) & CommandFrame.END_OF_BATCH) == 0;
        for (int i = count; isOpen; i++) {
            final int from = i * CommandFrame.BYTES;
            final int command = i - ReferenceFrames.distance(frames, from);
            isOpen = (CommandFrame.control(frames, from) & CommandFrame.END_OF_BATCH) == 0;
            final boolean areBounds = Extension.BOUNDS.isAt(frames, from);
            if (areBounds || (CommandFrame.operation(frames, from) == Operation.REFERENCE.number() && command < count)) {
                final int to = kept * CommandFrame.BYTES;
                final int before = to - CommandFrame.BYTES;
                frames.putBytes(to, frames, from, CommandFrame.BYTES);
                ReferenceFrames.distance(frames, to, areBounds ? 0 : kept - command);
                CommandFrame.stamp(frames, to, CommandFrame.timestamp(frames, before) + 1, CommandFrame.sequence(frames, before) + 1);
                kept++;
            }
        }
        return kept;
    }
}

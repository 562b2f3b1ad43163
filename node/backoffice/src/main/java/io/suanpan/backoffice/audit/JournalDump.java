package io.suanpan.backoffice.audit;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PaymentFrames;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.text.CommandWriter;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the commands of a journal as JSON, one per line, with the names of the text format. References and fees are members
 * of their commands, so their own sequences are missing. For one run.
 */
public final class JournalDump {
    private static final int FLUSH_BYTES = 64 * 1024;
    private static final int REFERENCE = Operation.REFERENCE.number();

    private final long from;
    private final long to;
    private final OutputStream out;
    private final JsonBytes text = new JsonBytes(2 * FLUSH_BYTES);
    private long missing;

    /**
     * Creates a dump.
     *
     * @param from first sequence
     * @param to   last sequence
     * @param out  receives the lines; not closed
     */
    public JournalDump(final long from, final long to, final OutputStream out) {
        this.from = from;
        this.to = to;
        this.out = out;
    }

    /**
     * Writes the commands.
     *
     * @param files files of the journal
     * @return damage at which the dump ended; null = none
     * @throws IOException if the lines cannot be written
     */
    public String run(final JournalFiles files) throws IOException {
        try (JournalReader reader = JournalReader.open(files, from, to)) {
            while (reader.next()) {
                write(reader.entry().frames(), null);
            }
            flush();
            if (reader.fault() != null) {
                return reader.fault() + " (" + reader.place() + ")";
            }
            if (to > reader.lastSequence() && isStopped(files.directory()) && reader.ringSequence() > reader.lastSequence()) {
                missing = reader.ringSequence();
            }
            return null;
        }
    }

    /**
     * Last sequence in the commit ring, which a dump does not include; 0 = the dump is complete. The ring of a running
     * node is not read.
     */
    public long missing() {
        return missing;
    }

    /** Writes only those commands of an entry that have a finding, by their sequences. It becomes their first member. */
    public void writeFindings(final FrameWindow frames, final Map<Long, String> findings) throws IOException {
        write(frames, findings);
        flush();
    }

    private static boolean isStopped(final Path data) {
        try {
            DirectoryLock.requireFree(data);
            return true;
        } catch (final DirectoryInUseException e) {
            return false;
        }
    }

    private void write(final FrameWindow frames, final Map<Long, String> findings) throws IOException {
        final Map<Long, String> references = PaymentFrames.bySequence(frames);
        final Map<Integer, List<Integer>> details = details(frames);
        long batch = 0;
        String bounds = null;
        for (int i = 0; i < frames.count(); i++) {
            final int offset = frames.offset(i);
            final long sequence = CommandFrame.sequence(frames.buffer(), offset);
            batch = batch == 0 ? sequence : batch;
            if (sequence >= from && sequence <= to && CommandFrame.operation(frames.buffer(), offset) != REFERENCE
                && (findings == null || findings.containsKey(sequence))) {
                text.startObject();
                if (findings != null) {
                    text.name("finding").text(findings.get(sequence));
                }
                text.name("sequence").plain(sequence)
                    .name("timestamp").plain(CommandFrame.timestamp(frames.buffer(), offset))
                    .name("batch").plain(batch);
                CommandWriter.writeMembers(frames.buffer(), offset, text);
                CommandWriter.writeDetails(frames.buffer(), offset, details.getOrDefault(i, List.of()), text);
                final int key = CommandFrame.key(frames.buffer(), offset);
                if (key != 0) {
                    text.name("key").plain(key);
                }
                if (KeyFrames.isConfined(frames.buffer(), offset)) {
                    bounds = bounds == null ? bounds(frames, i) : bounds;
                    text.name("bounds").text(bounds);
                }
                if (references.containsKey(sequence)) {
                    text.name("reference").escaped(references.get(sequence));
                }
                text.endObject().newLine();
            }
            if ((CommandFrame.control(frames.buffer(), offset) & CommandFrame.END_OF_BATCH) != 0) {
                batch = 0;
                bounds = null;
            }
            if (text.length() >= FLUSH_BYTES) {
                flush();
            }
        }
    }

    /** Text of the bounds in the batch of a command. */
    private static String bounds(final FrameWindow frames, final int index) {
        int last = index;
        while ((CommandFrame.control(frames.buffer(), frames.offset(last)) & CommandFrame.END_OF_BATCH) == 0) {
            last++;
        }
        return new Bounds().read(frames, last + 1).toString();
    }

    /** Offsets of all extensions but references, by the indexes of their commands. */
    public static Map<Integer, List<Integer>> details(final FrameWindow frames) {
        final Map<Integer, List<Integer>> details = new HashMap<>();
        for (int i = 0; i < frames.count(); i++) {
            final int offset = frames.offset(i);
            if (CommandFrame.operation(frames.buffer(), offset) == REFERENCE && !Extension.REFERENCE.isAt(frames.buffer(), offset)) {
                details.computeIfAbsent(i - ReferenceFrames.distance(frames.buffer(), offset), command -> new ArrayList<>()).add(offset);
            }
        }
        return details;
    }

    private void flush() throws IOException {
        out.write(text.bytes(), 0, text.length());
        out.flush();
        text.clear();
    }
}

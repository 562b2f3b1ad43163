package io.suanpan.migration;

import io.suanpan.backoffice.audit.JournalDump;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PaymentFrames;
import io.suanpan.engine.file.OwnerOnly;
import io.suanpan.migration.outcomes.WrongOutcomes.Finding;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** File with a line for each command whose outcome was wrong or has no proof, and its summary. */
final class MigrationReport implements AutoCloseable {
    static final String FILE = "migration-report.ndjson";

    private static final int EXAMPLES = 3;

    private final OutputStream out;
    private final JournalDump dump;
    private final Map<Finding, Long> counts = new EnumMap<>(Finding.class);
    private final Map<Finding, String> examples = new EnumMap<>(Finding.class);

    MigrationReport(final Path directory) throws IOException {
        out = Files.newOutputStream(OwnerOnly.createFile(directory.resolve(FILE)));
        dump = new JournalDump(1, Long.MAX_VALUE, out);
    }

    /** Adds the commands of an entry that have a finding, by their sequences. */
    void add(final FrameWindow entry, final Map<Long, Finding> findings) {
        if (findings.isEmpty()) {
            return;
        }
        final Map<Long, String> numbers = PaymentFrames.bySequence(entry);
        final Map<Long, String> words = new HashMap<>();
        new TreeMap<>(findings).forEach((sequence, finding) -> {
            words.put(sequence, finding.name().toLowerCase(Locale.ROOT));
            if (counts.merge(finding, 1L, Long::sum) <= EXAMPLES) {
                examples.merge(finding, numbers.getOrDefault(sequence, "sequence " + sequence), (before, next) -> before + ", " + next);
            }
        });
        try {
            dump.writeFindings(entry, words);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + FILE + ": " + e.getMessage(), e);
        }
    }

    /** Adds all commands of an entry that can have changed the books. */
    void addUnproven(final FrameWindow entry) {
        final Map<Long, Finding> findings = new HashMap<>();
        for (int i = 0; i < entry.count(); i++) {
            final int operation = CommandFrame.operation(entry.buffer(), entry.offset(i));
            if (!Operation.isRead(operation) && !Operation.ofNumber(operation).isOfNodes()) {
                findings.put(CommandFrame.sequence(entry.buffer(), entry.offset(i)), Finding.UNPROVEN);
            }
        }
        add(entry, findings);
    }

    boolean hasUnproven() {
        return counts.containsKey(Finding.UNPROVEN);
    }

    /** One line for each kind of finding. */
    List<String> summary() {
        return List.of(line(Finding.UNPROVEN, "unproven    %,d commands, which the new books lack"),
            line(Finding.WRONGLY_ACCEPTED, "accepted    %,d commands wrongly, besides those paid twice"),
            line(Finding.PAID_TWICE, "paid twice  %,d numbers"), line(Finding.WRONGLY_REFUSED, "refused     %,d commands wrongly"));
    }

    private String line(final Finding finding, final String form) {
        final long count = counts.getOrDefault(finding, 0L);
        return String.format(Locale.ROOT, form, count) + (count == 0 ? "" : ": " + examples.get(finding))
            + (count > EXAMPLES ? " and others" : "");
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}

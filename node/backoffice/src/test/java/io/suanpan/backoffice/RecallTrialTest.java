package io.suanpan.backoffice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.backoffice.trial.RulesTrial;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalFiles;
import io.suanpan.snapshot.file.SnapshotCatalog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trial of the newest rules on a journal of version 3, whose node had a history. */
@Tag(Campaign.LONG)
class RecallTrialTest {
    private static final long NOW_MS = 1_795_000_000_000L;

    private final LedgerContext context = new LedgerContext().accounts(10).transfers(100).holds(10).remembersAll(true);
    private final Ledger ledger = new Ledger(context);
    @TempDir
    private Path data;

    /** Version 4 reads the order of the capture, so its node would have searched the history first. No client sees that. */
    @Test
    void shouldNotReportThatNewerRulesRecallMore() {
        final Command transfer = Command.of(Operation.TRANSFER).debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(1).build();
        ledger.rules(RulesVersion.V3);
        try (ChronicleCommandLog log = ChronicleCommandLog
            .open(new JournalContext().directory(data).durability(Durability.PROCESS).parameters(context.parameters()))) {
            log.replay(0, (frames, digestSequence, digest, bookDate) -> {});
            write(log, OrderStream.opening());
            write(log, List.of(transfer.as(Operation.HOLD).merchantReference("A").build()));
            while (ledger.pastNs() < 0) {
                write(log, IntStream.range(0, 1_000).mapToObj(i -> transfer.toBuilder().id(ledger.sequence() + i).build()).toList());
            }
            write(log, List.of(Command.of(Operation.CAPTURE).id(new Id128(NOW_MS << 16 | 0x7000, Long.MIN_VALUE))
                .reference(ReferenceIds.id("hold", "A", 1)).merchantReference("A").build()));
        }
        final List<String> differences = new ArrayList<>();

        new RulesTrial(JournalFiles.of(data), new SnapshotCatalog(data), differences::add).run((documents, sequence, bytes, total) -> {});

        assertEquals(0, ledger.holds());
        assertEquals(List.of(), differences);
    }

    private void write(final ChronicleCommandLog log, final List<Command> commands) {
        final CommandBatch batch = OrderStream.frames(commands);
        final FrameWindow frames = new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), batch.count());
        Numbering.number(frames, TimeUnit.MILLISECONDS.toNanos(NOW_MS), ledger.sequence(), ledger.timestamp(), ledger.rules());
        log.append(frames, ledger.sequence(), ledger.digest(), 0);
        log.commit();
        log.doDeferredWork();
        ledger.apply(frames,
            new FrameWindow(ResultFrame.BYTES).wrap(new UnsafeBuffer(new byte[batch.count() * ResultFrame.BYTES]), batch.count()));
    }
}

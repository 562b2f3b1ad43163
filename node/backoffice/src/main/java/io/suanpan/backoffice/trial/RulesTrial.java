package io.suanpan.backoffice.trial;

import io.suanpan.backoffice.audit.AuditFailedException;
import io.suanpan.backoffice.audit.JournalDump;
import io.suanpan.backoffice.audit.SnapshotState;
import io.suanpan.backoffice.audit.StateSource;
import io.suanpan.backoffice.past.ReplayHeap;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PaymentFrames;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.ledger.books.BookSizes;
import io.suanpan.engine.sbe.LookupCommandDecoder;
import io.suanpan.engine.sbe.MessageHeaderDecoder;
import io.suanpan.engine.sbe.OrderResultDecoder;
import io.suanpan.engine.sbe.PostingResultDecoder;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.text.CommandWriter;
import io.suanpan.text.JsonBytes;
import java.nio.ByteOrder;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Replays a journal on two ledgers, one by the rules of each command's time and one by the newest rules, and reports each command
 * that gets another result or amount. Needs the memory of both. For one run.
 */
public final class RulesTrial {
    private static final int LEDGERS = 2;
    private static final int LINE_BYTES = 1_024;
    private static final int AMOUNT = MessageHeaderDecoder.ENCODED_LENGTH + PostingResultDecoder.amountEncodingOffset();
    private static final int STEP_AMOUNT = MessageHeaderDecoder.ENCODED_LENGTH + OrderResultDecoder.stepAmountEncodingOffset();
    private static final int NAMED_CHECKPOINT = MessageHeaderDecoder.ENCODED_LENGTH + LookupCommandDecoder.idLoEncodingOffset();
    private static final int CHECKPOINT = Operation.CHECKPOINT.number();

    private final JournalFiles files;
    private final SnapshotCatalog snapshots;
    private final Consumer<String> differences;
    private final FrameWindow commands = new FrameWindow(CommandFrame.BYTES);
    private final FrameWindow results = new FrameWindow(ResultFrame.BYTES);
    private UnsafeBuffer commandMemory = new UnsafeBuffer(new byte[0]);
    private UnsafeBuffer resultMemory = commandMemory;
    private long different;

    /**
     * Outcome of a trial.
     *
     * @param rules       version that the ledger follows after the last command
     * @param first       first command that was replayed
     * @param last        last command that was replayed
     * @param different   number of commands with another result
     * @param isSameState whether both ledgers have the same state at the end, with all balances
     */
    public record Report(RulesVersion rules, long first, long last, long different, boolean isSameState) {}

    /**
     * Creates a trial.
     *
     * @param files       files of the journal. If it has lost its beginning, the trial starts at the oldest snapshot after that
     * @param differences receives a JSON line for each command with another result
     */
    public RulesTrial(final JournalFiles files, final SnapshotCatalog snapshots, final Consumer<String> differences) {
        this.snapshots = snapshots;
        this.files = files;
        this.differences = differences;
    }

    /**
     * Replays the journal.
     *
     * @throws AuditFailedException if the journal is damaged, or no state is known from which it can be replayed
     */
    public Report run(final JournalProgress progress) {
        final SortedMap<String, String> parameters = JournaledParameters.read(files);
        final StateSource start = SnapshotState.oldest(snapshots, files);
        final BookSizes sizes = LedgerContext.of(parameters).sizes();
        ReplayHeap.require(sizes, LEDGERS);
        final Ledger real = ledger(parameters, start);
        ReplayHeap.require(sizes.enlarged(real.sizes()), LEDGERS);
        final Ledger tried = ledger(parameters, start);
        final long first = real.sequence() + 1;
        final LedgerReplay replay = new LedgerReplay(real);
        replay.lead(tried);
        try (JournalReader reader = JournalReader.open(files, first, Long.MAX_VALUE)) {
            reader.replay((frames, digestSequence, digest, bookDate) -> {
                if (real.rules() != RulesVersion.V1) { // commands of format 1 lack what later rules read from the history
                    tried.rules(RulesVersion.NEWEST);
                }
                replay.onEntry(frames, digestSequence, digest, bookDate);
                if (!real.sizes().equals(tried.sizes())) { // the entry enlarges the tables
                    ReplayHeap.require(sizes.enlarged(real.sizes()), LEDGERS);
                }
                apply(frames, tried);
                compare(replay.results());
            }, progress);
        } catch (final ReplayException | DamagedJournalException e) {
            throw new AuditFailedException(e.getMessage(), e);
        }
        tried.rules(real.rules());
        return new Report(real.rules(), first, real.sequence(), different, tried.digest() == real.digest());
    }

    private static Ledger ledger(final SortedMap<String, String> parameters, final StateSource start) {
        final Ledger ledger = new Ledger(LedgerContext.of(parameters));
        if (start != null) {
            start.load(ledger);
        }
        return ledger;
    }

    /** Applies a copy of the commands whose checkpoints compare nothing, because digests differ between versions. */
    private void apply(final FrameWindow frames, final Ledger tried) {
        if (commandMemory.capacity() < frames.bytes()) {
            commandMemory = new UnsafeBuffer(new byte[frames.bytes()]);
            resultMemory = new UnsafeBuffer(new byte[frames.count() * ResultFrame.BYTES]);
        }
        frames.copyTo(commandMemory, 0);
        commands.wrap(commandMemory, frames.count());
        for (int i = 0; i < commands.count(); i++) {
            if (CommandFrame.operation(commandMemory, commands.offset(i)) == CHECKPOINT) {
                commandMemory.putLong(commands.offset(i) + NAMED_CHECKPOINT, 0);
            }
        }
        tried.apply(commands, results.wrap(resultMemory, commands.count()));
        tried.rows().freeAll();
    }

    private void compare(final FrameWindow real) {
        for (int i = 0; i < commands.count(); i++) {
            if (code(real, i) != code(results, i) || amount(real, i) != amount(results, i)) {
                different++;
                differences.accept(line(real, i));
            }
        }
    }

    private String line(final FrameWindow real, final int index) {
        final int offset = commands.offset(index);
        final long sequence = CommandFrame.sequence(commandMemory, offset);
        final JsonBytes json = new JsonBytes(LINE_BYTES).startObject().name("sequence").plain(sequence)
            .name("timestamp").plain(CommandFrame.timestamp(commandMemory, offset));
        CommandWriter.writeMembers(commandMemory, offset, json);
        CommandWriter.writeDetails(commandMemory, offset, JournalDump.details(commands).getOrDefault(index, List.of()), json);
        final String reference = PaymentFrames.bySequence(commands).get(sequence);
        if (reference != null) {
            json.name("reference").escaped(reference);
        }
        json.name("result").text(code(real, index).text()).name("new_result").text(code(results, index).text());
        if (code(real, index) == code(results, index)) {
            json.name("result_amount").plain(amount(real, index)).name("new_result_amount").plain(amount(results, index));
        }
        return json.endObject().toString();
    }

    private static ResultCode code(final FrameWindow window, final int index) {
        return ResultCode.ofNumber(ResultFrame.resultCode(window.buffer(), window.offset(index)));
    }

    /** Amount of a posting, or of the step of an order; 0 for other results. */
    private static long amount(final FrameWindow window, final int index) {
        return switch (ResultFrame.templateId(window.buffer(), window.offset(index))) {
            case PostingResultDecoder.TEMPLATE_ID -> window.buffer().getLong(window.offset(index) + AMOUNT, ByteOrder.LITTLE_ENDIAN);
            case OrderResultDecoder.TEMPLATE_ID -> window.buffer().getLong(window.offset(index) + STEP_AMOUNT, ByteOrder.LITTLE_ENDIAN);
            default -> 0;
        };
    }
}

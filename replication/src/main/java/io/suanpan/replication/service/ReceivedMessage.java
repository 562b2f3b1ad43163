package io.suanpan.replication.service;

import io.suanpan.engine.check.BatchCheck;
import io.suanpan.engine.check.FrameCheck;
import io.suanpan.engine.check.VersionCheck;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OperationKind;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.FoundRecords;
import io.suanpan.engine.ledger.recall.FrameIds;
import io.suanpan.engine.ledger.recall.IdSieve;
import io.suanpan.engine.ledger.recall.NamedRecords;
import io.suanpan.engine.ledger.recall.NumberFloors;
import io.suanpan.engine.ledger.recall.PreparedIds;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.journal.entry.PackedFrames;
import io.suanpan.replication.wire.IngressMessage;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Commands of one message, with all that can be known of them without the ledger: they are unpacked and checked, their numbers are hashed,
 * and the history's filters are asked. Any thread of this member can do these steps. The ledger's thread does those that are missing.
 *
 * <p>One thread at a time; allocates nothing after construction.
 */
final class ReceivedMessage {
    private static final int REFERENCE = Operation.REFERENCE.number();
    private static final int READS = OperationKind.READ.operations() | OperationKind.AUDIT.operations() | Operations.bit(REFERENCE);
    private static final long UNSIFTED = -1;

    final UnsafeBuffer commands;
    /** The same memory, from one frame earlier. */
    final UnsafeBuffer withSpareFrame;
    final FrameWindow window = new FrameWindow(CommandFrame.BYTES);
    final MessageBatches batches;
    final FrameIds ids;
    final NumberFloors floors;
    final NamedRecords named;

    /** Old records that a search ahead of the ledger has found. */
    FoundRecords found = FoundRecords.NONE;
    private final PackedFrames frames;
    private final PreparedIds preparer = new PreparedIds();
    private final IdSieve sieve = new IdSieve();
    /** At the first frame of each group: those of its frames that may name a row of the history. */
    private final int[] sifted;

    private RulesVersion rules;
    private int operations;
    private boolean hasIds;
    private boolean hasOlderRecords;
    private long siftedUpTo;

    ReceivedMessage(final int capacity) {
        frames = new PackedFrames(capacity);
        commands = frames.frames();
        withSpareFrame = frames.withSpareFrame();
        batches = new MessageBatches(capacity);
        ids = new FrameIds(capacity);
        floors = new NumberFloors(capacity);
        named = new NamedRecords(floors);
        sifted = new int[capacity];
    }

    /** Most frames. */
    int capacity() {
        return sifted.length;
    }

    /** Unpacks and checks a message that has no {@linkplain IngressMessage#refusal refusal}. */
    void read(final IngressMessage message, final RulesVersion active) {
        final boolean isRead = (!message.isPacked() || active.has(RuleChange.PACKED_MESSAGES)) && message.readFrames(frames);
        check(isRead ? message.count() : 0, active);
        if ((message.findings() != 0 && message.findings() != batches.references())
            || (message.hasReads() && !(active.has(RuleChange.READS_TAKE_NO_SEQUENCE) && (operations & ~READS) == 0))) {
            operations = 0;
        }
    }

    /** Checks a number of frames that were written into {@link #commands}. */
    void check(final int count, final RulesVersion active) {
        rules = active;
        hasIds = false;
        found = FoundRecords.NONE;
        siftedUpTo = UNSIFTED;
        window.wrap(commands, count);
        operations = checkFrames(count << CommandFrame.SHIFT);
    }

    /** Rules by which the frames were checked. */
    RulesVersion rules() {
        return rules;
    }

    /** One bit for each operation that occurs; 0 = the message is malformed. */
    int operations() {
        return operations;
    }

    /** Returns true if {@link #ids} and {@link #floors} are valid for books with or without older records. */
    boolean hasIds(final boolean withOlderRecords) {
        return hasIds && hasOlderRecords == withOlderRecords;
    }

    /** Derives the ids of a well-formed message, unless it has them. */
    void deriveIds(final RecordHistory history, final boolean withOlderRecords) {
        if (!hasIds(withOlderRecords)) {
            siftedUpTo = UNSIFTED;
            preparer.prepare(window, 0, window.count(), withOlderRecords, ids);
            floors.take(history, window);
            hasOlderRecords = withOlderRecords;
            hasIds = true;
        }
    }

    /** Asks the history's filters for the derived ids; see {@link IdSieve#take} for the time. */
    void sift(final RecordHistory history, final long pastNs) {
        siftedUpTo = history.written(); // first: the history has at least so much when it is asked
        for (int batch = 0; batch < batches.count(); batch++) {
            final int end = batches.start(batch + 1);
            for (int group = batches.start(batch); group < end; group += IdSieve.GROUP) {
                sifted[group] = sieve.take(window, group, end, ids, pastNs).inHistory(history, floors, group, Long.MAX_VALUE, true);
            }
        }
    }

    /** Result of that for the group of a batch that begins at a frame. */
    int sifted(final int group) {
        return sifted[group];
    }

    /** As {@link Recalls#sift}. It asks the filters again if the history has lacked too many records. The ledger's thread. */
    int mayBeKnown(final Recalls recalls, final int group, final int end) {
        return siftedUpTo != UNSIFTED && recalls.areYoungAfter(siftedUpTo) ? sifted[group] : recalls.sift(window, group, end, ids, floors);
    }

    /**
     * Checks the frames, and notes the batches.
     *
     * @return one bit for each operation that occurs; 0 = malformed
     */
    private int checkFrames(final int bytes) {
        int seen = 0;
        int control = 0;
        int start = 0;
        int references = 0;
        batches.clear();
        for (int offset = 0; offset < bytes; offset += CommandFrame.BYTES) {
            control = CommandFrame.control(commands, offset);
            if ((control & ~CommandFrame.END_OF_BATCH) != 0) {
                return 0;
            }
            if (control == 0 ? !isWellFormed(offset) : !isWellFormedAsLast(offset)) {
                return 0;
            }
            final int operation = CommandFrame.operation(commands, offset);
            seen |= Operations.bit(operation);
            references += operation == REFERENCE ? 1 : 0;
            if (control != 0) {
                if (!BatchCheck.fit(commands, start, offset + CommandFrame.BYTES, references)) {
                    return 0;
                }
                start = offset + CommandFrame.BYTES;
                batches.add(start >> CommandFrame.SHIFT, references);
                references = 0;
            }
        }
        return control == CommandFrame.END_OF_BATCH ? seen : 0;
    }

    private boolean isWellFormed(final int offset) {
        return FrameCheck.fault(commands, offset, CommandFrame.BYTES) == null && VersionCheck.isKnown(rules, commands, offset);
    }

    /** Clears the mark for the end of a batch meanwhile, because the check allows none. */
    private boolean isWellFormedAsLast(final int offset) {
        CommandFrame.control(commands, offset, 0);
        final boolean isWellFormed = isWellFormed(offset);
        CommandFrame.control(commands, offset, CommandFrame.END_OF_BATCH);
        return isWellFormed;
    }
}

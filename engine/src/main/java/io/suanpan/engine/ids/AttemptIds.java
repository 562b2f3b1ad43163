package io.suanpan.engine.ids;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.ReferenceFrames;
import java.security.MessageDigest;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Ids of the other attempts and forms of an order. It finds out whether the id of a command {@linkplain ReferenceIds follows from
 * its reference}, and with which attempt. So clients need to send nothing but the id and the reference.
 *
 * <p>One thread; allocates nothing after construction.
 */
public final class AttemptIds {
    /** The same attempt in the other form: as {@code transfer} for an {@code entry} or {@code pay}, and the other way round. */
    public static final int OTHER_FORM = 0;
    /** The next attempt as an {@code entry}. It is the only trace of a decline under rules that recorded just a later leg. */
    public static final int NEXT = 1;
    /** The attempt before. A payment names that of its own form itself, so this is the one of the other form. */
    public static final int PREVIOUS = 2;
    /** Number of these ids. */
    public static final int COUNT = 3;
    /** The id that {@link #earlier} has calculated last. */
    public static final int EARLIER = COUNT;

    private static final int ENTRY = ReferenceHasher.ENTRY;
    private static final int TRANSFER = ReferenceHasher.TRANSFER;
    private static final int BOTH_FORMS = 0;

    private final ReferenceHasher hasher;
    private final long[] los = new long[COUNT + 1];
    private final long[] his = new long[COUNT + 1];

    /** Number of the attempts before the previous one, and their operation, or {@link #BOTH_FORMS} of a payment. */
    private int earlierAttempts;
    private int earlierOperation;

    /** Creates a calculator. */
    public AttemptIds() {
        this(ReferenceIds.sha256());
    }

    /** Creates a calculator with another hash, for a migration that retraces wrong ids. */
    public AttemptIds(final MessageDigest sha256) {
        hasher = new ReferenceHasher(sha256);
    }

    /** Returns true if a frame is a reference or a detail that can lead to other attempts. Its batch need not be checked yet. */
    public static boolean mayNameAttempts(final UnsafeBuffer buffer, final int offset) {
        if (CommandFrame.operation(buffer, offset) != Operation.REFERENCE.number()) {
            return false;
        }
        final int command = offset - ReferenceFrames.distance(buffer, offset) * CommandFrame.BYTES;
        return Extension.PREVIOUS_ID.isAt(buffer, offset)
            || (command >= 0 && ReferenceIds.mayBeDerived(CommandFrame.idHi(buffer, command), CommandFrame.idLo(buffer, command)));
    }

    /** Forgets the ids: all are 0. */
    public void clear() {
        Arrays.fill(los, 0);
        Arrays.fill(his, 0);
        earlierAttempts = 0;
    }

    /**
     * Calculates the ids for a command.
     *
     * @param command   offset of the command
     * @param reference offset of the frame with its reference
     */
    public void derive(final UnsafeBuffer buffer, final int command, final int reference) {
        if (!begin(buffer, command, reference)) {
            return;
        }
        final long idLo = CommandFrame.idLo(buffer, command);
        final long idHi = CommandFrame.idHi(buffer, command);
        final int operation = CommandFrame.operation(buffer, command);
        if (Operations.isPayment(operation)) {
            derivePayment(idLo, idHi, CommandFrame.namesOther(buffer, command) ? ReferenceIds.FOUND_ATTEMPTS : 1);
            return;
        }
        for (int attempt = 1; attempt <= ReferenceIds.FOUND_ATTEMPTS; attempt++) {
            if (hasher.isId(operation, attempt, idLo, idHi)) {
                keep(PREVIOUS, operation, attempt - 1);
                noteEarlier(operation, attempt);
                return;
            }
        }
        if (operation == Operation.CAPTURE.number()) { // with the id of a payment, it pays the order
            derivePayment(idLo, idHi, ReferenceIds.FOUND_ATTEMPTS);
        }
    }

    /** Returns true if a command is the first attempt of a payment, and its id may follow from a reference. Nearly all orders are. */
    public static boolean isGuessed(final UnsafeBuffer buffer, final int command) {
        return CommandFrame.isPayment(buffer, command) && !CommandFrame.namesOther(buffer, command)
            && ReferenceIds.mayBeDerived(CommandFrame.idHi(buffer, command), CommandFrame.idLo(buffer, command));
    }

    /**
     * As {@link #derive}, but trusts that the id of {@linkplain #isGuessed a first payment} follows from its reference. That saves one
     * hash of three. If the id does not, {@link #derive} has no ids where this method has some.
     */
    public void guess(final UnsafeBuffer buffer, final int command, final int reference) {
        if (!isGuessed(buffer, command)) {
            derive(buffer, command, reference);
        } else if (begin(buffer, command, reference)) {
            keep(OTHER_FORM, TRANSFER, 1);
            if (hasher.lo == CommandFrame.idLo(buffer, command) && hasher.hi == CommandFrame.idHi(buffer, command)) {
                keep(OTHER_FORM, ENTRY, 1);
            }
            keep(NEXT, ENTRY, 2);
        }
    }

    /** Number of ids that the attempts before the previous one can have. Older rules may have let one of them pass. */
    public int earlierIds() {
        return earlierOperation == BOTH_FORMS ? 2 * earlierAttempts : earlierAttempts;
    }

    /** Calculates one of these ids as {@link #EARLIER}, by its index from 0. */
    public void earlier(final int index) {
        final int form = index < earlierAttempts ? ENTRY : TRANSFER;
        keep(EARLIER, earlierOperation == BOTH_FORMS ? form : earlierOperation, 1 + index % earlierAttempts);
    }

    /** Calculates the id of the first hold with the same reference as {@link #EARLIER}. */
    public void firstHold() {
        keep(EARLIER, Operation.HOLD.number(), 1);
    }

    /** Low half of one of the ids; both halves 0 = the command has no such id. */
    public long lo(final int which) {
        return los[which];
    }

    /** High half of one of the ids. */
    public long hi(final int which) {
        return his[which];
    }

    /** Forgets the ids, and takes the reference. Returns false if the id of the command cannot follow from it. */
    private boolean begin(final UnsafeBuffer buffer, final int command, final int reference) {
        clear();
        final int operation = CommandFrame.operation(buffer, command);
        if (!ReferenceIds.mayBeDerived(CommandFrame.idHi(buffer, command), CommandFrame.idLo(buffer, command))
            || !Operation.namesRecord(operation) || Operation.isRead(operation)) {
            return false;
        }
        hasher.text(buffer, reference + ReferenceFrames.TEXT);
        return true;
    }

    private void derivePayment(final long idLo, final long idHi, final int attempts) {
        for (int attempt = 1; attempt <= attempts; attempt++) {
            final boolean isEntry = hasher.isId(ENTRY, attempt, idLo, idHi);
            los[OTHER_FORM] = hasher.lo;
            his[OTHER_FORM] = hasher.hi;
            if (isEntry || hasher.isId(TRANSFER, attempt, idLo, idHi)) {
                keep(OTHER_FORM, TRANSFER, isEntry ? attempt : 0);
                keep(NEXT, ENTRY, attempt + 1);
                keep(PREVIOUS, isEntry ? TRANSFER : ENTRY, attempt - 1);
                noteEarlier(BOTH_FORMS, attempt);
                return;
            }
        }
        clear();
    }

    private void noteEarlier(final int operation, final int attempt) {
        earlierOperation = operation;
        earlierAttempts = Math.max(0, attempt - 2);
    }

    private void keep(final int which, final int operation, final int attempt) {
        if (attempt > 0) {
            hasher.calculate(operation, attempt);
            los[which] = hasher.lo;
            his[which] = hasher.hi;
        }
    }
}

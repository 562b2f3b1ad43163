package io.suanpan.engine.command;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestException;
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
    /** The next attempt as an {@code entry}. It is the only trace of a decline under rules that burnt just a later leg. */
    public static final int NEXT = 1;
    /** The attempt before. A payment names that of its own form itself, so this is the one of the other form. */
    public static final int PREVIOUS = 2;
    /** Number of these ids. */
    public static final int COUNT = 3;
    /** The id that {@link #earlier} has calculated last. */
    public static final int EARLIER = COUNT;
    /** Answer of {@link #firstAttempt} that is the number of no operation. */
    public static final int NOT_DERIVED = 0;

    private static final byte[] ENTRY = ReferenceIds.ENTRY.getBytes(StandardCharsets.UTF_8);
    private static final byte[][] NAMES = new byte[Operation.REVERSE.number() + 1][];
    private static final byte[] TRANSFER;
    private static final int MOST_PREFIX_BYTES = 16;
    private static final int HASH_BYTES = 32;
    private static final int DECIMAL = 10;

    static {
        for (int number = Operation.TRANSFER.number(); number < NAMES.length; number++) {
            NAMES[number] = Operation.ofNumber(number).text().getBytes(StandardCharsets.UTF_8);
        }
        TRANSFER = NAMES[Operation.TRANSFER.number()];
    }

    private final MessageDigest sha256 = ReferenceIds.sha256();
    /** The reference, with room for the operation and the attempt before it. */
    private final byte[] lines = new byte[MOST_PREFIX_BYTES + ReferenceFrames.MAX_BYTES];
    private final ByteBuffer hash = ByteBuffer.allocate(HASH_BYTES);
    private final long[] los = new long[COUNT + 1];
    private final long[] his = new long[COUNT + 1];

    private int end;
    /** Number of the attempts before the previous one, and their operation; null = both forms of a payment. */
    private int earlierAttempts;
    private byte[] earlierName;
    private long lo;
    private long hi;
    /** Last operation that {@link #firstAttempt} has found. */
    private int usual = Operation.PAY.number();

    /** Whether a frame is a reference or a detail that can lead to other attempts. Its batch need not be checked yet. */
    public static boolean mayNameAttempts(final UnsafeBuffer buffer, final int offset) {
        if (CommandFrame.operation(buffer, offset) != Operation.REFERENCE.number()) {
            return false;
        }
        final int command = offset - ReferenceFrames.distance(buffer, offset) * CommandFrame.BYTES;
        return DetailFrames.kind(buffer, offset) == DetailFrames.PREVIOUS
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
        if (Operation.isPayment(operation)) {
            derivePayment(idLo, idHi, CommandFrame.namesOther(buffer, command) ? ReferenceIds.FOUND_ATTEMPTS : 1);
            return;
        }
        for (int attempt = 1; attempt <= ReferenceIds.FOUND_ATTEMPTS; attempt++) {
            if (isId(NAMES[operation], attempt, idLo, idHi)) {
                keep(PREVIOUS, NAMES[operation], attempt - 1);
                noteEarlier(NAMES[operation], attempt);
                return;
            }
        }
    }

    /** Whether a command is a payment that names no attempt before it, as nearly all are. */
    public static boolean isFirstPayment(final UnsafeBuffer buffer, final int command) {
        return CommandFrame.isPayment(buffer, command) && !CommandFrame.namesOther(buffer, command);
    }

    /**
     * As {@link #derive}, but trusts that the id of a {@linkplain #isFirstPayment first payment} follows from its reference. That saves
     * one hash of three. If the id does not, {@link #derive} has no ids where this method has some.
     */
    public void guess(final UnsafeBuffer buffer, final int command, final int reference) {
        if (!isFirstPayment(buffer, command)) {
            derive(buffer, command, reference);
        } else if (begin(buffer, command, reference)) {
            keep(OTHER_FORM, TRANSFER, 1);
            if (lo == CommandFrame.idLo(buffer, command) && hi == CommandFrame.idHi(buffer, command)) {
                keep(OTHER_FORM, ENTRY, 1);
            }
            keep(NEXT, ENTRY, 2);
        }
    }

    /** Number of ids that the attempts before the previous one can have. Older rules may have let one of them pass. */
    public int earlierIds() {
        return earlierName == null ? 2 * earlierAttempts : earlierAttempts;
    }

    /** Calculates one of these ids as {@link #EARLIER}, by its index from 0. */
    public void earlier(final int index) {
        keep(EARLIER, earlierName != null ? earlierName : index < earlierAttempts ? ENTRY : TRANSFER, 1 + index % earlierAttempts);
    }

    /** Writes the ids of a first payment as four words. */
    public void save(final long[] words, final int at) {
        words[at] = los[OTHER_FORM];
        words[at + 1] = his[OTHER_FORM];
        words[at + 2] = los[NEXT];
        words[at + 3] = his[NEXT];
    }

    /** Takes the ids that {@link #save} has written. */
    public void restore(final long[] words, final int at) {
        clear();
        los[OTHER_FORM] = words[at];
        his[OTHER_FORM] = words[at + 1];
        los[NEXT] = words[at + 2];
        his[NEXT] = words[at + 3];
    }

    /** Number of the operation whose first attempt with a text has an id: {@code pay} for {@code entry}; or {@link #NOT_DERIVED}. */
    public int firstAttempt(final byte[] text, final int at, final int length, final long idLo, final long idHi) {
        if (!ReferenceIds.mayBeDerived(idHi, idLo)) {
            return NOT_DERIVED;
        }
        end = MOST_PREFIX_BYTES + length;
        System.arraycopy(text, at, lines, MOST_PREFIX_BYTES, length);
        boolean isFound = isFirstAttempt(usual, idLo, idHi) || isFirstAttempt(Operation.PAY.number(), idLo, idHi);
        for (int number = Operation.TRANSFER.number(); number < NAMES.length && !isFound; number++) {
            isFound = isFirstAttempt(number, idLo, idHi);
        }
        return isFound ? usual : NOT_DERIVED;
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
        end = MOST_PREFIX_BYTES + ReferenceFrames.length(buffer, reference + ReferenceFrames.TEXT, ReferenceFrames.MAX_BYTES);
        buffer.getBytes(reference + ReferenceFrames.TEXT, lines, MOST_PREFIX_BYTES, end - MOST_PREFIX_BYTES);
        return true;
    }

    private void derivePayment(final long idLo, final long idHi, final int attempts) {
        for (int attempt = 1; attempt <= attempts; attempt++) {
            final boolean isEntry = isId(ENTRY, attempt, idLo, idHi);
            los[OTHER_FORM] = lo;
            his[OTHER_FORM] = hi;
            if (isEntry || isId(TRANSFER, attempt, idLo, idHi)) {
                keep(OTHER_FORM, TRANSFER, isEntry ? attempt : 0);
                keep(NEXT, ENTRY, attempt + 1);
                keep(PREVIOUS, isEntry ? TRANSFER : ENTRY, attempt - 1);
                noteEarlier(null, attempt);
                return;
            }
        }
        clear();
    }

    private void noteEarlier(final byte[] name, final int attempt) {
        earlierName = name;
        earlierAttempts = Math.max(0, attempt - 2);
    }

    private boolean isFirstAttempt(final int operation, final long idLo, final long idHi) {
        final boolean isFound = isId(operation < NAMES.length ? NAMES[operation] : ENTRY, 1, idLo, idHi);
        usual = isFound ? operation : usual;
        return isFound;
    }

    private void keep(final int which, final byte[] name, final int attempt) {
        if (attempt > 0) {
            calculate(name, attempt);
            los[which] = lo;
            his[which] = hi;
        }
    }

    private boolean isId(final byte[] name, final int attempt, final long idLo, final long idHi) {
        calculate(name, attempt);
        return lo == idLo && hi == idHi;
    }

    private void calculate(final byte[] name, final int attempt) {
        int start = MOST_PREFIX_BYTES;
        lines[--start] = '\n';
        for (int rest = attempt; rest > 0; rest /= DECIMAL) {
            lines[--start] = (byte) ('0' + rest % DECIMAL);
        }
        lines[--start] = '\n';
        start -= name.length;
        System.arraycopy(name, 0, lines, start, name.length);
        sha256.update(lines, start, end - start);
        try {
            sha256.digest(hash.array(), 0, HASH_BYTES);
        } catch (final DigestException e) {
            throw new IllegalStateException("a SHA-256 has " + HASH_BYTES + " bytes", e);
        }
        hi = ReferenceIds.hi(hash.getLong(0));
        lo = ReferenceIds.lo(hash.getLong(Long.BYTES));
    }
}

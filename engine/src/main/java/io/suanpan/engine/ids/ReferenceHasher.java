package io.suanpan.engine.ids;

import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.DigestException;
import java.security.MessageDigest;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** Calculator of the {@linkplain ReferenceIds ids that follow from a reference}. One thread; allocates nothing after construction. */
public final class ReferenceHasher {
    /** Answer of {@link #firstAttempt} that is the number of no operation. */
    public static final int NOT_DERIVED = 0;
    /** Number that stands for the form {@code entry}, whose ids {@code pay} has too. */
    static final int ENTRY = Operation.PAY.number();
    static final int TRANSFER = Operation.TRANSFER.number();
    /** Number that stands for orders with a scope. */
    static final int SCOPED = Operation.PAY_ORDER.number();

    /** Number that stands for the numbers of channels. */
    static final int CHANNEL = Operation.FIND_ORDER.number();
    /** Operations that have ids of their own. */
    private static final int[] FORMS = IntStream.range(0, ENTRY).filter(Operations::isTransferLike).toArray();
    private static final byte[][] NAMES = new byte[CHANNEL + 1][];
    private static final int MOST_PREFIX_BYTES = 16;
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle TEXT_WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int DECIMAL = 10;

    static {
        for (final int number : FORMS) {
            NAMES[number] = Operation.ofNumber(number).text().getBytes(StandardCharsets.UTF_8);
        }
        NAMES[ENTRY] = ReferenceIds.ENTRY.getBytes(StandardCharsets.UTF_8);
        NAMES[SCOPED] = "order".getBytes(StandardCharsets.UTF_8);
        NAMES[CHANNEL] = "channel".getBytes(StandardCharsets.UTF_8);
    }

    /** Halves of the id that was calculated last. */
    long lo;
    long hi;

    private final MessageDigest sha256;
    private final byte[] hash;
    /** The reference, with room for the operation and the attempt before it. */
    private final byte[] lines = new byte[MOST_PREFIX_BYTES + ReferenceFrames.MAX_BYTES + 1 + OrderFrames.SCOPE_BYTES];

    private int start;
    private int end = MOST_PREFIX_BYTES;
    /** Operation and attempt in the lines. */
    private int linesOperation;
    private int linesAttempt;
    /** Last operation that {@link #firstAttempt} has found. */
    private int usual = ENTRY;

    /** Creates a calculator. */
    public ReferenceHasher() {
        this(ReferenceIds.sha256());
    }

    ReferenceHasher(final MessageDigest sha256) {
        this.sha256 = sha256;
        hash = new byte[sha256.getDigestLength()];
    }

    /** Number of the operation whose first attempt with a text has an id: {@code pay} for {@code entry}; or {@link #NOT_DERIVED}. */
    public int firstAttempt(final UnsafeBuffer buffer, final int at, final long idLo, final long idHi) {
        if (!ReferenceIds.mayBeDerived(idHi, idLo)) {
            return NOT_DERIVED;
        }
        text(buffer, at);
        boolean isFound = isFirstAttempt(usual, idLo, idHi) || isFirstAttempt(ENTRY, idLo, idHi);
        for (int i = 0; i < FORMS.length && !isFound; i++) {
            isFound = isFirstAttempt(FORMS[i], idLo, idHi);
        }
        return isFound ? usual : NOT_DERIVED;
    }

    /** Calculates the id of an operation's first attempt with a text, for {@link #hasLeg}. */
    public void deriveFirst(final UnsafeBuffer buffer, final int at, final int operation) {
        text(buffer, at);
        calculate(operation, 1);
    }

    /** Returns true if a leg of that attempt has an id. */
    public boolean hasLeg(final int leg, final long idLo, final long idHi) {
        return LegIds.legLo(hi, lo, leg) == idLo && LegIds.legHi(hi, lo, leg) == idHi;
    }

    /** Takes a text that has the form of {@link ReferenceFrames#TEXT}, for the next calculations. */
    void text(final UnsafeBuffer buffer, final int at) {
        end = MOST_PREFIX_BYTES;
        append(buffer, at, ReferenceFrames.MAX_BYTES);
    }

    /** Adds the scope of an order to the text, as a further line. */
    void scope(final UnsafeBuffer buffer, final int at) {
        lines[end++] = '\n';
        append(buffer, at, OrderFrames.SCOPE_BYTES);
    }

    /** Adds a number to the text, as a further line of eight little-endian bytes. */
    void word(final long value) {
        lines[end++] = '\n';
        TEXT_WORDS.set(lines, end, value);
        end += Long.BYTES;
    }

    /** Copies whole words, because the texts are short. A frame has a further word behind each text. */
    private void append(final UnsafeBuffer buffer, final int at, final int most) {
        int length = 0;
        int bytes = Long.BYTES;
        while (bytes == Long.BYTES && length < most) {
            final long word = buffer.getLong(at + length, ByteOrder.LITTLE_ENDIAN);
            TEXT_WORDS.set(lines, end + length, word);
            bytes = ReferenceFrames.length(word);
            length += bytes;
        }
        end += Math.min(length, most);
    }

    /** Calculates an id, and compares it with another. */
    boolean isId(final int operation, final int attempt, final long idLo, final long idHi) {
        calculate(operation, attempt);
        return lo == idLo && hi == idHi;
    }

    /** Calculates the id of an attempt, from 1. */
    void calculate(final int operation, final int attempt) {
        if (operation != linesOperation || attempt != linesAttempt) {
            prefix(operation, attempt);
        }
        sha256.update(lines, start, end - start);
        try {
            sha256.digest(hash, 0, hash.length);
        } catch (final DigestException e) {
            throw new IllegalStateException("a SHA-256 has " + hash.length + " bytes", e);
        }
        hi = ReferenceIds.hi((long) WORDS.get(hash, 0));
        lo = ReferenceIds.lo((long) WORDS.get(hash, Long.BYTES));
    }

    private void prefix(final int operation, final int attempt) {
        linesOperation = operation;
        linesAttempt = attempt;
        start = MOST_PREFIX_BYTES;
        lines[--start] = '\n';
        for (int rest = attempt; rest > 0; rest /= DECIMAL) {
            lines[--start] = (byte) ('0' + rest % DECIMAL);
        }
        lines[--start] = '\n';
        final byte[] name = NAMES[operation];
        start -= name.length;
        System.arraycopy(name, 0, lines, start, name.length);
    }

    private boolean isFirstAttempt(final int operation, final long idLo, final long idHi) {
        final boolean isFound = isId(operation, 1, idLo, idHi);
        usual = isFound ? operation : usual;
        return isFound;
    }
}

package io.suanpan.engine.command;

import io.suanpan.engine.command.Names.Subject;
import io.suanpan.engine.sbe.NameCommandEncoder;
import io.suanpan.engine.sbe.NameResultDecoder;
import io.suanpan.engine.wire.ReferenceFrames;
import java.nio.charset.StandardCharsets;
import java.util.function.IntUnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;

/** Frames of {@code set_name} and {@code lookup_name}. Each method takes a buffer, and the offset at which a frame starts. */
public final class NameFrames {
    /** Most bytes of a name or an owner, in UTF-8. */
    public static final int MAX_BYTES = 64;
    /** Rule for a name or an owner. */
    public static final String RULE = "must be at most " + MAX_BYTES + " bytes of UTF-8 without control characters";
    /** Offset of the text in a command. The bytes behind it up to {@link #MAX_BYTES} are 0. */
    public static final int TEXT = CommandFrame.HEADER + NameCommandEncoder.textEncodingOffset();

    /** Bytes of the text, and of the mark behind it that says which text it is. */
    static final int FIELD_BYTES = MAX_BYTES + 1;

    private static final int SETS = CommandFrame.HEADER + NameCommandEncoder.setsEncodingOffset();
    private static final byte SETS_NAME = 1;
    private static final byte SETS_OWNER = 2;
    private static final Subject[] SUBJECTS = Subject.values();

    private NameFrames() {}

    /** Whether a text keeps the {@link #RULE}. */
    public static boolean isValid(final String text) {
        return text.isEmpty() || (ReferenceFrames.isValid(text) && text.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES);
    }

    /** Subject of a command; null = it has none, or several. */
    public static Subject subject(final UnsafeBuffer buffer, final int offset) {
        Subject found = null;
        for (final Subject subject : SUBJECTS) {
            if (subject.field().lo(buffer, offset) != 0) {
                if (found != null) {
                    return null;
                }
                found = subject;
            }
        }
        return found;
    }

    /** Field that has the number of a subject. */
    public static Field field(final Subject subject) {
        return subject.field();
    }

    /** Account id, ledger or code of a well-formed command. */
    public static long number(final UnsafeBuffer buffer, final int offset) {
        return subject(buffer, offset).field().lo(buffer, offset);
    }

    /** Whether a command sets {@link Field#NAME} or {@link Field#OWNER}. */
    public static boolean sets(final Field field, final UnsafeBuffer buffer, final int offset) {
        return buffer.getByte(offset + SETS) == (field == Field.NAME ? SETS_NAME : SETS_OWNER);
    }

    /** Text that a command sets; empty = it removes one. Allocates. */
    public static String text(final UnsafeBuffer buffer, final int offset) {
        return text(i -> buffer.getByte(offset + TEXT + i));
    }

    /** Decodes a text from its {@link #MAX_BYTES} bytes. */
    public static String text(final IntUnaryOperator byteAt) {
        final byte[] bytes = new byte[MAX_BYTES];
        int length = 0;
        while (length < MAX_BYTES && byteAt.applyAsInt(length) != 0) {
            bytes[length] = (byte) byteAt.applyAsInt(length);
            length++;
        }
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }

    /**
     * Writes {@link Field#NAME} or {@link Field#OWNER} into a new frame.
     *
     * @throws IllegalArgumentException if the text breaks the {@link #RULE}
     */
    public static void put(final Field field, final String text, final UnsafeBuffer buffer, final int offset) {
        if (!isValid(text)) {
            throw new IllegalArgumentException(field.text() + ": " + RULE);
        }
        buffer.putByte(offset + SETS, field == Field.NAME ? SETS_NAME : SETS_OWNER);
        buffer.putBytes(offset + TEXT, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads a result. Allocates. */
    public static Names of(final NameResultDecoder result) {
        final Names subject = result.accountId() != 0 ? Names.ofAccount(result.accountId())
            : result.ledger() != 0 ? Names.ofLedger((int) result.ledger())
            : result.accountCode() != 0 ? Names.ofAccountCode(result.accountCode()) : Names.ofTransferCode(result.transferCode());
        return new Names(subject.subject(), subject.number(), result.name(0) == 0 ? null : text(result::name),
            result.owner(0) == 0 ? null : text(result::owner));
    }

    /** Fills a new frame. Without names, it stays without a subject, which the engine refuses. */
    static void encode(final Names names, final UnsafeBuffer buffer, final int offset) {
        if (names == null) {
            return;
        }
        if (names.name() != null && names.owner() != null) {
            throw new IllegalArgumentException("owner: cannot be combined with a name; send two commands");
        }
        names.subject().field().put(buffer, offset, 0, names.number());
        if (names.name() != null) {
            put(Field.NAME, names.name(), buffer, offset);
        } else if (names.owner() != null) {
            put(Field.OWNER, names.owner(), buffer, offset);
        }
    }

    /** Reads a well-formed command. */
    static Names decode(final UnsafeBuffer buffer, final int offset) {
        return new Names(subject(buffer, offset), number(buffer, offset), sets(Field.NAME, buffer, offset) ? text(buffer, offset) : null,
            sets(Field.OWNER, buffer, offset) ? text(buffer, offset) : null);
    }
}

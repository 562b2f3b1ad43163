package io.suanpan.engine.command;

import io.suanpan.engine.wire.ReferenceFrames;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Names of fee rules. {@code set_rule} and {@code lookup_rule} carry the name. A payment has room only for its key: the FNV-1a hash
 * of the name in 64 bits, or 1 if that is 0. A key that stands for an unknown name is written as {@code #} and hexadecimal digits.
 */
public final class RuleNames {
    /** Most bytes of a name, in UTF-8. */
    public static final int MAX_BYTES = 32;
    /** Rule for a name. */
    public static final String RULE = "must be 1 to " + MAX_BYTES + " bytes of UTF-8 without control characters, and not begin with #";
    /** Offset of the name in a frame. The bytes behind it up to {@link #MAX_BYTES} are 0. */
    public static final int NAME = CommandFrame.DEBIT_ACCOUNT_ID;

    private static final long FNV_OFFSET = 0xCBF2_9CE4_8422_2325L;
    private static final long FNV_PRIME = 0x100_0000_01B3L;
    private static final Pattern KEY = Pattern.compile("#[0-9a-f]{1,16}");
    private static final int HEX = 16;

    private RuleNames() {}

    /** Whether a text can be the name of a rule. */
    public static boolean isValid(final String name) {
        return ReferenceFrames.isValid(name) && name.charAt(0) != '#' && name.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
    }

    /**
     * Key of a name. Allocates.
     *
     * @throws IllegalArgumentException if the text is neither a name nor a key
     */
    public static long key(final String name) {
        return name.startsWith("#") && KEY.matcher(name).matches() ? Long.parseUnsignedLong(name.substring(1), HEX)
            : key(new UnsafeBuffer(bytes(name)), 0);
    }

    /** Key of the name at an offset. */
    public static long key(final UnsafeBuffer buffer, final int at) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < MAX_BYTES && buffer.getByte(at + i) != 0; i++) {
            hash = (hash ^ (buffer.getByte(at + i) & 0xFF)) * FNV_PRIME;
        }
        return hash == 0 ? 1 : hash;
    }

    /** Reads the name at an offset; empty = there is none. Allocates. */
    public static String text(final UnsafeBuffer buffer, final int at) {
        return buffer.getStringWithoutLengthUtf8(at, ReferenceFrames.length(buffer, at, MAX_BYTES));
    }

    /** Reads the rule of a command: its name, or else its key; empty = it has none. Allocates. */
    public static String read(final UnsafeBuffer buffer, final int frame) {
        final Operation operation = Operation.ofNumber(CommandFrame.operation(buffer, frame));
        if (operation.layout() == Operation.Layout.RULE) {
            return text(buffer, frame + NAME);
        }
        return text(CommandFrame.ruleKey(buffer, frame));
    }

    /** Text that stands for a key; empty for 0. Allocates. */
    static String text(final long key) {
        return key == 0 ? "" : "#" + Long.toHexString(key);
    }

    /**
     * Writes the rule into a command that has the field. Allocates.
     *
     * @throws IllegalArgumentException if the name breaks the {@link #RULE}
     */
    public static void write(final UnsafeBuffer buffer, final int frame, final String name) {
        if (Operation.ofNumber(CommandFrame.operation(buffer, frame)).layout() == Operation.Layout.RULE) {
            buffer.putBytes(frame + NAME, bytes(name));
        } else {
            CommandFrame.ruleKey(buffer, frame, key(name));
        }
    }

    private static byte[] bytes(final String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException("rule: " + RULE);
        }
        return Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), MAX_BYTES);
    }
}

package io.suanpan.engine.keys;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.RuleNames;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.sbe.ReleasedExtension;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.engine.wire.Scopes;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Bounds of a key: ranges of ledgers, accounts, codes and amounts. A {@link Bound} without a range allows everything. The text is as in
 * {@code ledgers=156 accounts=100-199,300 max-amount=5000 rules=standard guarded-only}; names of rules are URL-encoded.
 *
 * <p>A batch has its bounds in extensions behind all its other frames. Each has six ranges of two words, from the id on. Their
 * kinds have four bits each, behind the first byte of the text.
 *
 * <p>Only {@link #read} changes an object, and only its reader may have that one. All others are thread-safe. Checks allocate nothing.
 */
public final class Bounds {
    /** Most ranges of all kinds together. */
    public static final int MOST_RANGES = 48;

    private static final int RANGES_A_FRAME = 6;
    public static final int MOST_FRAMES = MOST_RANGES / RANGES_A_FRAME;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final Bound[] KINDS = Bound.values();
    private static final int KIND_BITS = 4;
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,19})(?:-([0-9]{1,19}))?");

    /** Bounds of a key that may do all that its role allows. */
    public static final Bounds NONE = new Bounds();

    private final Bound[] kinds = new Bound[MOST_RANGES];
    private final long[] ends = new long[2 * MOST_RANGES];
    private final String[] ruleNames = new String[MOST_RANGES];
    /** For each kind, one bit for each of its ranges. */
    private final long[] ranges = new long[KINDS.length];
    private int count;

    /**
     * Reads the text of bounds.
     *
     * @throws IllegalArgumentException if it is wrong; names the bound and the rule
     */
    public static Bounds parse(final String text) {
        Bounds bounds = NONE;
        for (final String word : text.isEmpty() ? new String[0] : text.split(" ", -1)) {
            final String[] parts = word.split("=", 2);
            final Bound kind = Stream.of(KINDS).filter(one -> one.text().equals(parts[0])).findFirst().orElse(null);
            if (kind == null || bounds.has(kind) || (parts.length == 1) == kind.hasValues()) {
                throw new IllegalArgumentException(word + ": is no restriction, or appears twice");
            }
            for (final String value : parts.length == 1 ? new String[] {""} : parts[1].split(",", -1)) {
                bounds = bounds.with(kind, kind.hasTexts() ? URLDecoder.decode(value, StandardCharsets.UTF_8) : value);
            }
        }
        return bounds;
    }

    /**
     * Copies these bounds, and adds a range.
     *
     * @param value a number, two with a dash between them, or the name of a rule
     * @throws IllegalArgumentException if it is wrong; names the bound and the rule
     */
    public Bounds with(final Bound kind, final String value) {
        if (count == MOST_RANGES) {
            throw new IllegalArgumentException(kind.text() + ": a key can have " + MOST_RANGES + " values and ranges in total");
        }
        final Bounds more = new Bounds();
        for (int i = 0; i < count; i++) {
            more.add(kinds[i], ends[2 * i], ends[2 * i + 1], ruleNames[i]);
        }
        switch (kind) {
            case GUARDED_ONLY, NEEDS_SCOPE, NEEDS_RULE, NO_DISPUTES, CHANNEL_FACTS, CONFIRMATIONS -> more.add(kind, 0, 0, null);
            case RULES -> more.addRule(value);
            case SCOPES -> more.addScope(value);
            default -> more.addNumbers(kind, value);
        }
        return more;
    }

    /** Whether there is no bound. */
    public boolean isNone() {
        return count == 0;
    }

    /** Whether a version of the rules knows all of them. */
    public boolean areKnown(final RulesVersion rules) {
        for (final Bound kind : KINDS) {
            if (has(kind) && !rules.has(kind.change())) {
                return false;
            }
        }
        return true;
    }

    /** Whether there is a bound of a kind. */
    public boolean has(final Bound kind) {
        return ranges[kind.ordinal()] != 0;
    }

    /** Whether a value is in one of the ranges of a kind, or the kind has none. */
    public boolean allows(final Bound kind, final long value) {
        for (long left = ranges[kind.ordinal()]; left != 0; left &= left - 1) {
            final int at = 2 * Long.numberOfTrailingZeros(left);
            if (value >= ends[at] && value <= ends[at + 1]) {
                return true;
            }
        }
        return !has(kind);
    }

    /** Whether an account is inside; its ledger is unsigned. */
    public boolean allowsAccount(final long id, final int ledger, final int code) {
        return allows(Bound.ACCOUNTS, id) && allowsGroup(ledger, code);
    }

    /** Whether the ledger and the code of an account are inside. */
    public boolean allowsGroup(final int ledger, final int code) {
        return allows(Bound.LEDGERS, Integer.toUnsignedLong(ledger)) && allows(Bound.ACCOUNT_CODES, code);
    }

    /** Number of frames that the bounds take in a batch. */
    public int frames() {
        return (count + RANGES_A_FRAME - 1) / RANGES_A_FRAME;
    }

    /**
     * Replaces these bounds by those of a checked batch. Allocates nothing.
     *
     * @param end index behind the batch's last frame
     */
    public Bounds read(final FrameWindow frames, final int end) {
        final UnsafeBuffer buffer = frames.buffer();
        count = 0;
        Arrays.fill(ranges, 0);
        int first = end;
        while (Extension.BOUNDS.isAt(buffer, frames.offset(first - 1))) {
            first--;
        }
        for (int i = first; i < end; i++) {
            int at = frames.offset(i) + CommandFrame.ID_LO;
            for (int left = kinds(buffer, frames.offset(i)); left != 0; left >>>= KIND_BITS, at += 2 * Long.BYTES) {
                add(KINDS[(left & 0xF) - 1], buffer.getLong(at, ORDER), buffer.getLong(at + Long.BYTES, ORDER), null);
            }
        }
        return this;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Bounds bounds && toString().equals(bounds.toString());
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    /** The text that {@link #parse} reads. Frames have only the keys of rules. */
    @Override
    public String toString() {
        return Stream.of(KINDS).filter(this::has).map(kind -> !kind.hasValues() ? kind.text()
            : IntStream.range(0, count).filter(i -> kinds[i] == kind).mapToObj(this::text)
                .collect(Collectors.joining(",", kind.text() + "=", "")))
            .collect(Collectors.joining(" "));
    }

    /** Fills one of the {@link #frames}, whose other bytes are 0. */
    void write(final int frame, final UnsafeBuffer buffer, final int offset) {
        int head = ReleasedExtension.BOUNDS.value();
        for (int place = 0, i = frame * RANGES_A_FRAME; place < RANGES_A_FRAME && i < count; place++, i++) {
            head |= (kinds[i].ordinal() + 1) << (Byte.SIZE + place * KIND_BITS);
            buffer.putLong(offset + CommandFrame.ID_LO + 2 * place * Long.BYTES, ends[2 * i], ORDER);
            buffer.putLong(offset + CommandFrame.ID_HI + 2 * place * Long.BYTES, ends[2 * i + 1], ORDER);
        }
        buffer.putInt(offset + ReferenceFrames.TEXT, head, ORDER);
    }

    /** Whether a frame with bounds is well-formed. It belongs to no command, so its distance is 0. */
    public static boolean isValid(final UnsafeBuffer buffer, final int offset) {
        int left = kinds(buffer, offset);
        do {
            if ((left & 0xF) == 0 || (left & 0xF) > KINDS.length) {
                return false;
            }
            left >>>= KIND_BITS;
        } while (left != 0);
        return CommandFrame.flags(buffer, offset) == 0;
    }

    /** Returns true if a version of the rules knows all kinds in a frame with bounds. */
    public static boolean areKnown(final RulesVersion rules, final UnsafeBuffer buffer, final int offset) {
        int left = kinds(buffer, offset);
        while (left != 0 && rules.has(KINDS[(left & 0xF) - 1].change())) {
            left >>>= KIND_BITS;
        }
        return left == 0;
    }

    private static int kinds(final UnsafeBuffer buffer, final int offset) {
        return buffer.getInt(offset + ReferenceFrames.TEXT, ORDER) >>> Byte.SIZE;
    }

    private void addRule(final String name) {
        if (!RuleNames.isValid(name)) {
            throw new IllegalArgumentException(Bound.RULES.text() + ": each name " + RuleNames.RULE + "; is " + name);
        }
        add(Bound.RULES, RuleNames.key(name), RuleNames.key(name), name);
    }

    private void addScope(final String name) {
        if (!OrderFrames.isScope(name)) {
            throw new IllegalArgumentException(Bound.SCOPES.text() + ": each " + OrderFrames.SCOPE_RULE + "; is " + name);
        }
        final long key = RuleNames.key(new UnsafeBuffer(Arrays.copyOf(Scopes.bytes(name), OrderFrames.SCOPE_BYTES)), 0);
        add(Bound.SCOPES, key, key, name);
    }

    private void addNumbers(final Bound kind, final String value) {
        final boolean isAmount = kind == Bound.MAX_AMOUNT;
        final Matcher range = RANGE.matcher(value);
        final boolean isWellFormed = range.matches() && !(isAmount && (range.group(2) != null || has(kind)));
        final long from = isWellFormed ? Long.parseUnsignedLong(range.group(1)) : 0;
        final long to = isWellFormed && range.group(2) != null ? Long.parseUnsignedLong(range.group(2)) : from;
        if (from < 1 || to < from || to > kind.most()) {
            throw new IllegalArgumentException(kind.text() + (isAmount ? ": must be one whole number in the smallest unit,"
                : ": must be numbers or rising ranges, such as 7,100-199,") + " from 1 to " + kind.most() + "; is " + value);
        }
        add(kind, isAmount ? 0 : from, to, null);
    }

    private void add(final Bound kind, final long from, final long to, final String ruleName) {
        kinds[count] = kind;
        ends[2 * count] = from;
        ends[2 * count + 1] = to;
        ruleNames[count] = ruleName;
        ranges[kind.ordinal()] |= 1L << count++;
    }

    private String text(final int range) {
        final long from = ends[2 * range];
        final long to = ends[2 * range + 1];
        if (kinds[range].hasTexts()) {
            return ruleNames[range] == null ? "#" + Long.toHexString(to) : URLEncoder.encode(ruleNames[range], StandardCharsets.UTF_8);
        }
        return from == to || kinds[range] == Bound.MAX_AMOUNT ? Long.toString(to) : from + "-" + to;
    }
}

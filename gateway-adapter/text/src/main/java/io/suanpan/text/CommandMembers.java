package io.suanpan.text;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceFrames;
import io.suanpan.engine.command.ReferenceIds;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;

/**
 * Members of one command object, or of one leg, read in any order and checked together at the end of the object.
 * Reusable; not thread-safe.
 */
final class CommandMembers {
    /** Not an operation of the engine: sets a script's clock. */
    static final String CLOCK = "clock";
    /** Not an operation of the engine either: a chain of transfers and holds with one id. */
    static final String ENTRY = ReferenceIds.ENTRY;

    private static final Map<String, Operation> OPERATIONS = new HashMap<>();
    private static final Map<String, Integer> SIDES = Map.of(
        "debit", AccountFlags.DEBIT_FROZEN,
        "credit", AccountFlags.CREDIT_FROZEN,
        "both", AccountFlags.DEBIT_FROZEN | AccountFlags.CREDIT_FROZEN);
    private static final int DATE_LENGTH = 10;
    private static final int SHOWN = 40;

    static {
        for (final Operation operation : Operation.values()) {
            if (!operation.isOfNodes()) {
                OPERATIONS.put(operation.text(), operation);
            }
        }
    }

    private final UnsignedText number = new UnsignedText();
    private final long[] hi = new long[Member.values().length];
    private final long[] lo = new long[Member.values().length];
    private final SentId sentId = new SentId();
    private final PaymentLegs legs = new PaymentLegs();
    private CommandMembers defaults;
    private int index;
    private int leg;
    private long seen;
    private int flags;
    private String current = "";
    private String op;
    private String next;
    private String reference;

    /** Forgets the members before. */
    void start(final int commandIndex) {
        startLeg(null, commandIndex, 0);
    }

    /** Starts a leg. Members that the leg does not have are taken from the payment. */
    void startLeg(final CommandMembers payment, final int commandIndex, final int number) {
        defaults = payment;
        index = commandIndex;
        leg = number;
        seen = 0;
        flags = 0;
        current = "";
        op = null;
        sentId.clear();
        reference = null;
        legs.clear();
    }

    /** Index of the command in its array; -1 outside of arrays. */
    int index() {
        return index;
    }

    /** Creates a fault for the member, and the leg, that is being read. */
    TextFault faultHere(final String rule) {
        return current.equals(Member.LEGS.text()) && legs.count() > 0 ? legs.leg(legs.count() - 1).faultHere(rule) : fault(rule);
    }

    boolean has(final Member member) {
        return (seen & member.bit()) != 0;
    }

    /** High half of a number; 0 if left out. */
    long hi(final Member member) {
        return has(member) ? hi[member.slot()] : defaults != null ? defaults.hi(member) : 0;
    }

    /** Low half of a number, a Boolean as 1 or 0, a side as flags of accounts, a date as epoch day; 0 if left out. */
    long lo(final Member member) {
        return has(member) ? lo[member.slot()] : defaults != null ? defaults.lo(member) : 0;
    }

    /** Value of {@code next}, if the command has it. */
    String next() {
        return next;
    }

    /** The id as JSON, as it was sent, if the answer would show it in another form; otherwise null. */
    String unusualId(final boolean isAccount) {
        final Member member = has(Member.ACCOUNT_ID) ? Member.ACCOUNT_ID : Member.ID;
        return sentId.unusual(isAccount, hi(member), lo(member));
    }

    /** Reference of the command; null = it has none. */
    String reference() {
        return reference;
    }

    /** The legs of a payment. */
    PaymentLegs legs() {
        return legs;
    }

    /** Reads members up to the end of the object, whose start is the parser's current token. */
    void read(final JsonParser json) throws IOException, TextFault {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            final String name = json.currentName();
            final Member member = Member.of(name);
            current = member == null ? shown(name) : name;
            if (member == null) {
                throw fault("unknown member");
            }
            if (has(member)) {
                throw fault("appears twice");
            }
            readValue(json, member);
            seen |= member.bit();
            current = "";
        }
    }

    /** Value of {@code op}: an operation, {@link #CLOCK}, {@link #ENTRY}, or an unknown name. */
    String op() throws TextFault {
        if (!has(Member.OP) && leg == 0) {
            throw judged(Member.OP, "is missing");
        }
        return has(Member.OP) ? op : Operation.TRANSFER.text();
    }

    /** Finds the operation and checks that the members fit it. */
    Operation operation() throws TextFault {
        final Operation operation = OPERATIONS.get(op());
        if (leg > 0) {
            requireLeg(operation);
        } else if (operation == null) {
            throw judged(Member.OP, "there is no operation " + shown(op));
        }
        requireOnly(Member.allowed(operation), operation.text());
        require(Member.required(operation), operation.text());
        deriveId();
        return operation;
    }

    /** The time of a clock line. */
    long clockNs() throws TextFault {
        requireOnly(Member.OP.bit() | Member.AT_NS.bit(), CLOCK);
        require(Member.AT_NS.bit(), CLOCK);
        return lo(Member.AT_NS);
    }

    /** Checks that the members fit a payment with legs. */
    void requireEntry() throws TextFault {
        requireOnly(Member.allowedInEntry(), ENTRY);
        require(Member.LEGS.bit(), ENTRY);
        deriveId();
    }

    /**
     * A command with a reference and without an id gets the id that follows from the reference, and from the second attempt on
     * also that of the attempt before.
     */
    private void deriveId() throws TextFault {
        final boolean isDerived = has(Member.REFERENCE) && !has(Member.ID);
        if (has(Member.ATTEMPT) && (!isDerived || lo(Member.ATTEMPT) == 0)) {
            throw judged(Member.ATTEMPT, isDerived ? "must be an integer from 1 to 4294967295"
                : has(Member.ID) ? "cannot stand beside an id; leave the id out, or use a new one" : "needs a reference");
        }
        if (isDerived) {
            final int attempt = has(Member.ATTEMPT) ? (int) lo(Member.ATTEMPT) : 1;
            derive(Member.ID, attempt);
            if (attempt != 1) {
                if (has(Member.PREVIOUS_ID)) {
                    throw judged(Member.PREVIOUS_ID, "cannot stand beside an attempt; it follows from the reference");
                }
                derive(Member.PREVIOUS_ID, attempt - 1);
            }
        }
    }

    private void derive(final Member member, final int attempt) {
        final Id128 id = ReferenceIds.id(op, reference, attempt);
        hi[member.slot()] = id.hi();
        lo[member.slot()] = id.lo();
        seen |= member.bit();
    }

    /** The bits of the flags for an operation. */
    int flagBits(final Operation operation) throws TextFault {
        int bits = 0;
        for (int left = flags; left != 0; left &= left - 1) {
            final FlagName name = FlagName.ofSlot(Integer.numberOfTrailingZeros(left));
            if (leg > 0 && name == FlagName.LINKED) {
                throw judged(Member.FLAGS, "a leg cannot have the flag linked; all legs succeed or fail together");
            }
            final int bit = name.bit(operation);
            if (bit == 0) {
                throw judged(Member.FLAGS, operation.text() + " has no flag " + name.text());
            }
            bits |= bit;
        }
        return bits;
    }

    private void requireLeg(final Operation operation) throws TextFault {
        if (operation == null || !Payment.isLeg(operation)) {
            throw judged(Member.OP, "a leg must be a transfer or a hold");
        }
        if (has(Member.ID)) {
            throw judged(Member.ID, "a leg must have none; the node derives it from the id of the entry");
        }
        if (has(Member.REFERENCE)) {
            throw judged(Member.REFERENCE, "a leg must have none; the reference of the entry is that of all legs");
        }
        if (has(Member.PREVIOUS_ID)) {
            throw judged(Member.PREVIOUS_ID, "a leg must have none; that of the entry is that of all legs");
        }
    }

    private void requireOnly(final long allowed, final String operation) throws TextFault {
        final long foreign = seen & ~allowed;
        if (foreign != 0) {
            throw judged(Member.first(foreign), "is not a member of " + operation);
        }
    }

    private void require(final long required, final String operation) throws TextFault {
        final long missing = required & ~seen;
        if (missing != 0) {
            throw judged(Member.first(missing), "is missing; " + operation + " needs it");
        }
    }

    private void readValue(final JsonParser json, final Member member) throws IOException, TextFault {
        final JsonToken token = json.nextToken();
        if (token == JsonToken.VALUE_NULL) {
            throw fault("must not be null; leave it out instead");
        }
        switch (member.kind()) {
            case OP -> op = string(json, token, member);
            case TEXT -> next = string(json, token, member);
            case FLAGS -> readFlags(json, token);
            case BOOLEAN -> readBoolean(token, member);
            case SIDE -> readSide(string(json, token, member));
            case DATE -> readDate(string(json, token, member));
            case LEGS -> readLegs(json, token);
            case REFERENCE -> readReference(string(json, token, member));
            default -> readNumber(json, token, member);
        }
    }

    private void readBoolean(final JsonToken token, final Member member) throws TextFault {
        if (token != JsonToken.VALUE_TRUE && token != JsonToken.VALUE_FALSE) {
            throw fault(member.kind().rule());
        }
        lo[member.slot()] = token == JsonToken.VALUE_TRUE ? 1 : 0;
        hi[member.slot()] = 0;
    }

    private void readSide(final String side) throws TextFault {
        final Integer bits = SIDES.get(side);
        if (bits == null) {
            throw fault(Member.Kind.SIDE.rule());
        }
        lo[Member.SIDE.slot()] = bits;
    }

    private void readReference(final String text) throws TextFault {
        if (!ReferenceFrames.isValid(text)) {
            throw fault(Member.Kind.REFERENCE.rule());
        }
        reference = text;
    }

    private void readDate(final String text) throws TextFault {
        try {
            final LocalDate date = text.length() == DATE_LENGTH ? LocalDate.parse(text) : null;
            if (date == null || date.getYear() == 0) {
                throw fault(Member.Kind.DATE.rule());
            }
            lo[Member.BOOK_DATE.slot()] = date.toEpochDay();
        } catch (final DateTimeException e) {
            throw fault(Member.Kind.DATE.rule());
        }
    }

    private void readLegs(final JsonParser json, final JsonToken token) throws IOException, TextFault {
        if (leg > 0) {
            throw fault("is not a member of a leg");
        }
        if (token != JsonToken.START_ARRAY || !legs.read(json, this, index)) {
            throw fault(Member.Kind.LEGS.rule());
        }
    }

    private void readFlags(final JsonParser json, final JsonToken token) throws IOException, TextFault {
        if (token != JsonToken.START_ARRAY) {
            throw fault(Member.Kind.FLAGS.rule());
        }
        for (JsonToken next = json.nextToken(); next != JsonToken.END_ARRAY; next = json.nextToken()) {
            final String text = string(json, next, Member.FLAGS);
            final FlagName flag = FlagName.of(text);
            if (flag == null) {
                throw fault("there is no flag " + shown(text));
            }
            if ((flags & flag.slotBit()) != 0) {
                throw fault(text + " appears twice");
            }
            flags |= flag.slotBit();
        }
    }

    private String string(final JsonParser json, final JsonToken token, final Member member)
        throws IOException, TextFault {
        if (token != JsonToken.VALUE_STRING) {
            throw fault(member.kind().rule());
        }
        return json.getText();
    }

    private void readNumber(final JsonParser json, final JsonToken token, final Member member)
        throws IOException, TextFault {
        final Member.Kind kind = member.kind();
        if (token == JsonToken.VALUE_NUMBER_FLOAT) {
            throw fault("must be an integer without fraction and exponent");
        }
        if (token != JsonToken.VALUE_NUMBER_INT && token != JsonToken.VALUE_STRING) {
            throw fault(kind.rule());
        }
        final char[] text = json.getTextCharacters();
        final int offset = json.getTextOffset();
        final int length = json.getTextLength();
        final boolean read = number.decimal(text, offset, length)
            || (kind.mayBeUuid() && token == JsonToken.VALUE_STRING && number.uuid(text, offset, length));
        if (!read || !kind.admits(number.hi(), number.lo())) {
            throw fault(kind.rule());
        }
        hi[member.slot()] = number.hi();
        lo[member.slot()] = number.lo();
        if (member == Member.ID || member == Member.ACCOUNT_ID) {
            sentId.keep(text, offset, length, token == JsonToken.VALUE_STRING);
        }
    }

    /** A fault of the member that is being read. */
    private TextFault fault(final String rule) {
        return new TextFault(index, leg, current, rule);
    }

    /** A fault that showed once the object had ended. */
    private TextFault judged(final Member member, final String rule) {
        return new TextFault(index, leg, member.text(), rule);
    }

    /** A name of the sender's, short and printable, so that an error message stays one line. */
    static String shown(final String name) {
        final StringBuilder shown = new StringBuilder();
        for (int i = 0; i < name.length() && i < SHOWN; i++) {
            final char c = name.charAt(i);
            shown.append(c >= ' ' && c < 0x7F ? c : '?');
        }
        return name.length() > SHOWN ? shown.append("...").toString() : shown.toString();
    }
}

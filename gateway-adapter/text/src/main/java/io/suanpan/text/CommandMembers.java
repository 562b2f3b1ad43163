package io.suanpan.text;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FieldType;
import io.suanpan.engine.command.Flag;
import io.suanpan.engine.command.NameFrames;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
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
    /** Value of {@code fees} with which a refund gives back fees too. */
    static final String PROPORTIONAL = "proportional";
    /** Value of {@code fees} with which it does not. */
    static final String NO_FEES = "none";

    static final String SMALLEST_UNIT = "must be an integer in the smallest unit of the currency: 10.00 yuan is 1000";

    private static final int SLOTS = Field.values().length;
    private static final Flag[] ALL_FLAGS = Flag.values();
    private static final Map<String, Flag> FLAGS = new HashMap<>();
    private static final Map<String, Integer> SIDES = Map.of(
        "debit", AccountFlags.DEBIT_FROZEN,
        "credit", AccountFlags.CREDIT_FROZEN,
        "both", AccountFlags.DEBIT_FROZEN | AccountFlags.CREDIT_FROZEN);
    private static final Map<String, Integer> OUTCOMES = Map.of(OrderMembers.WON, OrderFrames.WON, OrderMembers.LOST, OrderFrames.LOST);
    private static final int DATE_LENGTH = 10;
    private static final int SHOWN = 40;

    static {
        List.of(ALL_FLAGS).forEach(flag -> FLAGS.put(flag.text(), flag));
    }

    private final UnsignedText number = new UnsignedText();
    private final long[] hi = new long[SLOTS];
    private final long[] lo = new long[SLOTS];
    private final String[] texts = new String[SLOTS];
    private final SentId sentId = new SentId();
    private final PaymentLegs legs = new PaymentLegs();
    private final OrderMembers order = new OrderMembers(this);
    private CommandMembers defaults;
    private int index;
    private int leg;
    private long seen;
    private int flags;
    private String current = "";
    private List<Fee> fees;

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
        sentId.clear();
        fees = null;
        legs.clear();
    }

    /** Index of the command in its array; -1 outside of arrays. */
    int index() {
        return index;
    }

    /** Creates a fault for the member, and the leg, that is being read. */
    TextFault faultHere(final String rule) {
        return current.equals(Field.LEGS.text()) && legs.count() > 0 ? legs.leg(legs.count() - 1).faultHere(rule) : fault(rule);
    }

    boolean has(final Field member) {
        return (seen & member.bit()) != 0;
    }

    boolean isLeg() {
        return leg > 0;
    }

    /** Members of the object itself, as bits. */
    long own() {
        return seen;
    }

    /** Members that have a value, as bits; of a leg also those of its payment. */
    long given() {
        return defaults == null ? seen : seen | defaults.seen;
    }

    /** High half of a number; 0 if left out. */
    long hi(final Field member) {
        return has(member) ? hi[member.slot()] : defaults != null ? defaults.hi(member) : 0;
    }

    /** Low half of a number, a Boolean as 1 or 0, a side as flags of accounts, a date as epoch day; 0 if left out. */
    long lo(final Field member) {
        return has(member) ? lo[member.slot()] : defaults != null ? defaults.lo(member) : 0;
    }

    /** Value of a member that is a text; null if left out. */
    String text(final Field member) {
        return has(member) ? texts[member.slot()] : null;
    }

    /** Value of {@code fees}, if it is an array; otherwise null. */
    List<Fee> fees() {
        return fees;
    }

    /** The id as JSON, as it was sent, if the answer would show it in another form; otherwise null. */
    String unusualId(final boolean isAccount) {
        final Field member = has(Field.ACCOUNT_ID) ? Field.ACCOUNT_ID : Field.ID;
        return sentId.unusual(isAccount, hi(member), lo(member));
    }

    /** The legs of a payment. */
    PaymentLegs legs() {
        return legs;
    }

    /** The members that only a call on an order has. */
    OrderMembers order() {
        return order;
    }

    /** Reads members up to the end of the object, whose start is the parser's current token. */
    void read(final JsonParser json) throws IOException, TextFault {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            final String name = json.currentName();
            final Field member = MemberRules.member(name);
            current = member == null ? shown(name) : name;
            if (member == null) {
                throw fault("unknown field");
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
        if (!has(Field.OP) && leg == 0) {
            throw judged(Field.OP, "is missing");
        }
        return has(Field.OP) ? text(Field.OP) : Operation.TRANSFER.text();
    }

    /** Gives a member a value, as if it had been read. */
    void set(final Field member, final long valueHi, final long valueLo) {
        hi[member.slot()] = valueHi;
        lo[member.slot()] = valueLo;
        seen |= member.bit();
    }

    /** Takes a member away, as if it had been left out. */
    void remove(final Field member) {
        seen &= ~member.bit();
    }

    /** Adds a text from the URL of a request. The object may have the same text. */
    void addFromUrl(final Field member, final String text) throws TextFault {
        if (has(member) && !text.equals(text(member))) {
            throw judged(member, "differs from what the URL says; leave it out of the body");
        }
        readText(member, text);
        seen |= member.bit();
    }

    /** The bits of the flags for an operation. */
    int flagBits(final Operation operation) throws TextFault {
        int bits = 0;
        for (int left = flags; left != 0; left &= left - 1) {
            final Flag name = ALL_FLAGS[Integer.numberOfTrailingZeros(left)];
            if (leg > 0 && name == Flag.LINKED) {
                throw judged(Field.FLAGS, "a leg cannot have the flag linked; all legs succeed or fail together");
            }
            final int bit = name.bit(operation);
            if (bit == 0) {
                throw judged(Field.FLAGS, operation.text() + " has no flag " + name.text());
            }
            bits |= bit;
        }
        return bits;
    }

    private void readValue(final JsonParser json, final Field member) throws IOException, TextFault {
        final JsonToken token = json.nextToken();
        if (token == JsonToken.VALUE_NULL) {
            throw fault("must not be null; leave it out instead");
        }
        switch (member.type()) {
            case OP, TEXT, NAME, REFERENCE, RULE, SCOPE, CHANNEL_NUMBER -> readText(member, string(json, token, member));
            case FEES -> readFees(json, token);
            case FLAGS -> readFlags(json, token);
            case IF_TRUE, IF_FALSE, TRUE_OR_FALSE, PAGE_SIDE -> readBoolean(token, member);
            case SIDE -> readChoice(member, SIDES.get(string(json, token, member)));
            case OUTCOME -> readChoice(member, OUTCOMES.get(string(json, token, member)));
            case PARTIES -> order.readParties(json, member);
            case METADATA -> order.readMetadata(json);
            case DATE -> readDate(string(json, token, member));
            case LEGS -> readLegs(json, token);
            default -> readNumber(json, token, member);
        }
    }

    private void readBoolean(final JsonToken token, final Field member) throws TextFault {
        if (token != JsonToken.VALUE_TRUE && token != JsonToken.VALUE_FALSE) {
            throw fault(member.type().rule());
        }
        set(member, 0, token == JsonToken.VALUE_TRUE ? 1 : 0);
    }

    private void readChoice(final Field member, final Integer bits) throws TextFault {
        if (bits == null) {
            throw fault(member.type().rule());
        }
        lo[member.slot()] = bits;
    }

    private void readText(final Field member, final String text) throws TextFault {
        final boolean isValid = switch (member.type()) {
            case REFERENCE -> ReferenceFrames.isValid(text);
            case NAME -> NameFrames.isValid(text);
            case SCOPE -> OrderFrames.isScope(text);
            case CHANNEL_NUMBER -> OrderFrames.isChannelNumber(text);
            default -> true;
        };
        if (!isValid) {
            throw judged(member, member.type().rule());
        }
        texts[member.slot()] = text;
    }

    /** Reads the fees of a rule, or what a refund does with fees. */
    private void readFees(final JsonParser json, final JsonToken token) throws IOException, TextFault {
        lo[Field.FEES.slot()] = json.getText().equals(PROPORTIONAL) ? Field.REFUNDED_FEES.flags() : 0;
        if (token == JsonToken.START_ARRAY) {
            try {
                fees = FeeMembers.read(json);
            } catch (final IllegalArgumentException e) {
                throw fault(e.getMessage());
            }
        } else if (lo[Field.FEES.slot()] == 0 && !json.getText().equals(NO_FEES)) {
            throw fault(FieldType.FEES.rule() + "; of a refund, it " + FieldType.FEE_REFUND.rule());
        }
    }

    private void readDate(final String text) throws TextFault {
        try {
            final LocalDate date = text.length() == DATE_LENGTH ? LocalDate.parse(text) : null;
            if (date == null || date.getYear() == 0) {
                throw fault(FieldType.DATE.rule());
            }
            lo[Field.BOOK_DATE.slot()] = date.toEpochDay();
        } catch (final DateTimeException e) {
            throw fault(FieldType.DATE.rule());
        }
    }

    private void readLegs(final JsonParser json, final JsonToken token) throws IOException, TextFault {
        if (leg > 0) {
            throw fault("is not a field of a leg");
        }
        if (token != JsonToken.START_ARRAY || !legs.read(json, this, index)) {
            throw fault(FieldType.LEGS.rule());
        }
    }

    private void readFlags(final JsonParser json, final JsonToken token) throws IOException, TextFault {
        if (token != JsonToken.START_ARRAY) {
            throw fault(FieldType.FLAGS.rule());
        }
        for (JsonToken next = json.nextToken(); next != JsonToken.END_ARRAY; next = json.nextToken()) {
            final String text = string(json, next, Field.FLAGS);
            final Flag flag = FLAGS.get(text);
            if (flag == null) {
                throw fault("there is no flag " + shown(text));
            }
            if ((flags & 1 << flag.ordinal()) != 0) {
                throw fault(text + " appears twice");
            }
            flags |= 1 << flag.ordinal();
        }
    }

    private String string(final JsonParser json, final JsonToken token, final Field member)
        throws IOException, TextFault {
        if (token != JsonToken.VALUE_STRING) {
            final boolean isKey = member == Field.NUMBER || member == Field.ORDER_NUMBER || member == Field.SCOPE
                || member == Field.CHANNEL_NUMBER;
            throw fault(isKey ? "must be a string; put it in quotes" : member.type().rule());
        }
        return json.getText();
    }

    private void readNumber(final JsonParser json, final JsonToken token, final Field member)
        throws IOException, TextFault {
        final FieldType kind = member.type();
        if (token == JsonToken.VALUE_NUMBER_FLOAT) {
            throw fault(isMoney(member) ? SMALLEST_UNIT : "must be an integer without fraction and exponent");
        }
        if (token != JsonToken.VALUE_NUMBER_INT && token != JsonToken.VALUE_STRING) {
            throw fault(kind.rule());
        }
        final char[] text = json.getTextCharacters();
        final int offset = json.getTextOffset();
        final int length = json.getTextLength();
        final boolean read = number.decimal(text, offset, length)
            || (kind.isId() && token == JsonToken.VALUE_STRING && number.uuid(text, offset, length));
        if (!read || (!kind.isId() && (number.hi() != 0 || Long.compareUnsigned(number.lo(), kind.most()) > 0))) {
            throw fault(isMoney(member) && hasFraction(json.getText()) ? SMALLEST_UNIT : kind.rule());
        }
        set(member, number.hi(), number.lo());
        if (member == Field.ID || member == Field.ACCOUNT_ID) {
            sentId.keep(text, offset, length, token == JsonToken.VALUE_STRING);
        }
    }

    private static boolean isMoney(final Field member) {
        return member == Field.AMOUNT || member == Field.FEE || member == Field.CREDIT_LIMIT || member == Field.MAX_DEBIT_AMOUNT;
    }

    /** Returns true if the text of a value looks like an amount in the large unit. */
    static boolean hasFraction(final String text) {
        return text.indexOf('.') >= 0 || text.indexOf(',') >= 0;
    }

    /** A fault of the member that is being read. */
    private TextFault fault(final String rule) {
        return new TextFault(index, leg, current, rule);
    }

    /** A fault that showed once the object had ended. */
    TextFault judged(final Field member, final String rule) {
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

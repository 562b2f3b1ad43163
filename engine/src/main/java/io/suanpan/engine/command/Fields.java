package io.suanpan.engine.command;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Fields of a command, in the order in which the text format writes them. The first is the subject, which the answer repeats.
 * Immutable.
 */
public final class Fields {
    /** Numbers for the caller's own use. */
    public static final Fields USER_DATA = of(Field.USER_DATA_128, Field.USER_DATA_64, Field.USER_DATA_32);
    /** Ledger, code and user data. */
    public static final Fields CONTENT = of(Field.LEDGER, Field.CODE).and(USER_DATA);
    /** Id, and the order number and attempt from which it can follow. */
    public static final Fields ORDER = of(Field.ID, Field.REFERENCE, Field.ATTEMPT);

    static final Fields OF_ORDER = of().needs(Field.NUMBER).and(Field.SCOPE);
    static final Fields OF_STEP = of().needs(Field.ORDER_NUMBER).and(Field.SCOPE).needs(Field.NUMBER);
    static final Fields OF_CHANNEL = of(Field.CHANNEL, Field.CHANNEL_NUMBER);
    static final Fields OF_PARTY = of(Field.STEP_PAYER, Field.STEP_PAYEE, Field.METADATA).and(OF_CHANNEL);
    static final Fields ACCOUNTS = of(Field.DEBIT_ACCOUNT_ID, Field.CREDIT_ACCOUNT_ID);
    static final Fields CONFIRMATION = of(Field.ID).and(ACCOUNTS).needs(Field.AMOUNT).and(CONTENT);
    static final Fields SUBJECTS = of(Field.ACCOUNT_ID, Field.LEDGER, Field.ACCOUNT_CODE, Field.TRANSFER_CODE);
    static final Fields PAGE = of(Field.ACCOUNT_ID, Field.FROM, Field.TO, Field.LIMIT, Field.REVERSED, Field.DEBITS, Field.CREDITS,
        Field.NEXT);

    private final Field[] fields;
    private final long allowed;
    private final long required;
    private final String rows;

    private Fields(final Field[] fields, final long required, final String rows) {
        this.fields = fields;
        this.allowed = Stream.of(fields).mapToLong(Field::bit).reduce(0, (some, other) -> some | other);
        this.required = required;
        this.rows = rows;
    }

    /** Fields of an operation. Besides them, its JSON object has {@link Field#OP} and can have {@link Field#FLAGS}. */
    public static Fields of(final Operation operation) {
        return operation.fields();
    }

    /** Creates a list of optional fields. */
    public static Fields of(final Field... optional) {
        return new Fields(optional.clone(), 0, null);
    }

    /** Adds optional fields. */
    public Fields and(final Field... optional) {
        return and(of(optional));
    }

    /** Adds the fields of another list. */
    public Fields and(final Fields more) {
        final Field[] all = Arrays.copyOf(fields, fields.length + more.fields.length);
        System.arraycopy(more.fields, 0, all, fields.length, more.fields.length);
        return new Fields(all, required | more.required, rows);
    }

    /** Adds a required field. */
    public Fields needs(final Field field) {
        return and(new Fields(new Field[] {field}, field.bit(), null));
    }

    /** Declares that the answer is a page, whose rows have this name in the text format. */
    Fields rows(final String name) {
        return new Fields(fields, required, name);
    }

    /** Name of the answer's rows in the text format; null = the answer is no page. */
    public String rows() {
        return rows;
    }

    /** Number of fields. */
    public int count() {
        return fields.length;
    }

    /** Field at an index, from 0. */
    public Field at(final int index) {
        return fields[index];
    }

    /** All fields. Allocates. */
    public List<Field> list() {
        return List.of(fields);
    }

    /** Names of all fields, as {@link Field#bit()}s. */
    public long allowed() {
        return allowed;
    }

    /** Names of the required fields, as {@link Field#bit()}s. */
    public long required() {
        return required;
    }

    /** Whether the command has a field of this name. */
    public boolean has(final Field field) {
        return (allowed & field.bit()) != 0;
    }

    /** Whether the command must have a field of this name. */
    public boolean requires(final Field field) {
        return (required & field.bit()) != 0;
    }
}

package io.suanpan.iso8583;

/** Thrown when a field is missing or breaks its rule. The text never has the value, which can be card data. */
final class FieldException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FieldException(final int field, final String rule) {
        super("field " + field + ": " + rule, null, false, false);
    }
}

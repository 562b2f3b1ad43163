package io.suanpan.client;

/** Offsets in the frames of commands, results and rows, as in {@code docs/reference/protocol.md}. */
final class Layout {
    static final int COMMAND_BYTES = 128;
    static final int RESULT_BYTES = 176;
    static final int ROW_BYTES = 208;
    static final int MAX_COMMANDS = 8_190;

    static final int TEMPLATE = 2;
    static final int OPERATION = 8;
    static final int FLAGS = 10;

    // Commands
    static final int CODE = 12;
    static final int REFERENCE_TEXT = 12;
    static final int ID_LO = 16;
    static final int ID_HI = 24;
    static final int DEBIT_ACCOUNT = 32;
    static final int FROM = 32;
    static final int CREDIT_ACCOUNT = 40;
    static final int TO = 40;
    static final int AMOUNT = 48;
    static final int OTHER_LO = 56;
    static final int OTHER_HI = 64;
    static final int USER_DATA_128_LO = 72;
    static final int USER_DATA_128_HI = 80;
    static final int USER_DATA_64 = 88;
    static final int USER_DATA_32 = 96;
    static final int TIMEOUT = 100;
    static final int ROW_LIMIT = 100;
    static final int LEDGER = 104;

    // Results
    static final int RESULT_CODE = 10;
    static final int RESULT_REASON = 12;
    static final int ROW_COUNT = 12;
    static final int SEQUENCE = 16;
    static final int TIMESTAMP = 24;
    static final int RESULT_ID_LO = 32;
    static final int RESULT_ID_HI = 40;
    static final int RESULT_AMOUNT = 48;
    static final int TRUNCATED_AT = 48;
    static final int AVAILABLE = 56;
    static final int LIMIT = 64;
    static final int DECLINED_BY_AMOUNT = 106;

    private Layout() {}

    /** Header and operation of an empty command frame. */
    static byte[] command(final int template, final int operation) {
        final byte[] frame = new byte[COMMAND_BYTES];
        frame[0] = COMMAND_BYTES - 8;
        frame[TEMPLATE] = (byte) template;
        frame[4] = (byte) 8711;
        frame[5] = (byte) (8711 >> 8);
        frame[6] = 1;
        frame[OPERATION] = (byte) operation;
        return frame;
    }
}

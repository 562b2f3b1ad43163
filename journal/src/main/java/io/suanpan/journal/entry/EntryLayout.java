package io.suanpan.journal.entry;

/**
 * Byte layout of a journal entry. All integers are little-endian; fields are aligned to their size within the entry,
 * and the length of an entry is a multiple of 8 bytes. In a Chronicle document the entry follows {@link #LEAD_BYTES}
 * zeros, so that it is aligned to 8 bytes in the file too.
 *
 * <pre>
 *  offset size
 *       0    4  magic {@link #MAGIC}
 *       4    2  format version {@link #VERSION}
 *       6    2  kind: {@link #PREAMBLE} or {@link #COMMANDS}
 *       8    4  payload bytes
 *      12    4  count of commands
 *      16    8  sequence of the first command; of a preamble: of the first command that follows it
 *      24    8  timestamp of the first command; of a preamble: of the last command before it, 0 = none
 *      32    8  digest sequence: last sequence that the ledger had applied at append
 *      40    8  digest of the ledger's state after that sequence
 *      48    8  chain: hash of the entry before (see {@link EntryChain})
 *      56    8  position in the log of a cluster; 0 = not in a cluster
 *      64    4  book date, as an epoch day; 0 = before the first day-cut
 *      68    2  version of the command schema
 *      70    2  bytes of one command frame, unpacked
 *      72    4  CRC32C of the payload
 *      76    4  CRC32C of bytes 0 to 75
 *      80       payload
 *
 *  payload of a preamble: the parameters, and zeros up to a multiple of 8 bytes
 *  payload of commands:   the frames as {@link FramePacking} packs them, zeros up to a multiple of 8 bytes, and the
 *                         timestamp of the last command in 8 bytes
 * </pre>
 *
 * <p>Bytes 0 to 7 and 68 to 79 keep their meaning in every version, so that each version recognises the others.
 *
 * <p>A <b>preamble</b> opens every file. It carries the parameters that decide outcomes, it does not count as a link of
 * the chain, and it repeats the link that the next entry will carry: so each file can be checked alone.
 */
public final class EntryLayout {
    /** First four bytes of every entry: "SPJ1" in the file. */
    public static final int MAGIC = 0x314A5053;
    /** Version of this layout. */
    public static final int VERSION = 2;
    /** Version in which the payload of commands is the frames as they are. This build reads it, and writes {@link #VERSION}. */
    public static final int UNPACKED_VERSION = 1;
    /** Kind of an entry that opens a file and carries parameters. */
    public static final int PREAMBLE = 1;
    /** Kind of an entry that carries commands. */
    public static final int COMMANDS = 2;
    /** Bytes of zeros before the entry in a Chronicle document. */
    public static final int LEAD_BYTES = 4;
    /** Bytes of the header. */
    public static final int HEADER_BYTES = 80;
    /** Most commands in one entry. */
    public static final int MAX_COMMANDS = 16_384;
    /** Most bytes in one entry. */
    public static final int MAX_BYTES = maxBytes(MAX_COMMANDS);
    /** Bytes of the timestamp at the end of each entry of commands. */
    static final int LAST_TIMESTAMP_BYTES = Long.BYTES;

    static final int MAGIC_OFFSET = 0;
    static final int VERSION_OFFSET = 4;
    static final int KIND_OFFSET = 6;
    static final int PAYLOAD_BYTES_OFFSET = 8;
    static final int COUNT_OFFSET = 12;
    static final int FIRST_SEQUENCE_OFFSET = 16;
    static final int TIMESTAMP_OFFSET = 24;
    static final int DIGEST_SEQUENCE_OFFSET = 32;
    static final int DIGEST_OFFSET = 40;
    static final int CHAIN_OFFSET = 48;
    static final int LOG_POSITION_OFFSET = 56;
    static final int BOOK_DATE_OFFSET = 64;
    static final int SCHEMA_VERSION_OFFSET = 68;
    static final int FRAME_BYTES_OFFSET = 70;
    static final int PAYLOAD_CRC_OFFSET = 72;
    /** Offset of the checksum of the header. */
    public static final int HEADER_CRC_OFFSET = 76;

    private EntryLayout() {}

    /** Most bytes of an entry with a number of commands, and its header. */
    public static int maxBytes(final int commands) {
        return HEADER_BYTES + commands * FramePacking.MAX_BYTES + LAST_TIMESTAMP_BYTES;
    }

    /** Next multiple of 8. */
    static int aligned(final int bytes) {
        return bytes + 7 & ~7;
    }
}

package io.suanpan.client;

import io.suanpan.client.api.Internal;
import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import io.suanpan.client.wire.Operation;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** Record of a command. Accounts and amounts have a meaning only if {@link #result()} is {@code OK}. */
public class Transfer {
    private static final String[] STATES = {"", "held", "captured", "released", "expired"};
    private static final OrderEvent.Kind[] STEPS = OrderEvent.Kind.values();
    private static final int NOT_FINAL = 1 << 5;
    private static final int MORE_LEGS = 1 << 9;

    private final ByteBuffer frame;
    private final String reference;
    private final String scope;
    private final Legs legs;

    Transfer(final ByteBuffer frame, final String reference, final Legs legs) {
        this(frame, reference, null, legs);
    }

    Transfer(final ByteBuffer frame, final String reference, final String scope, final Legs legs) {
        this.frame = frame;
        this.scope = scope;
        this.reference = reference;
        this.legs = legs;
    }

    /** Record in a result's frame, for a node that reads its own ledger. It has no reference and no legs. */
    @Internal
    public static Transfer ofFrame(final byte[] frame) {
        return new Transfer(Layout.wrap(frame), null, Legs.NONE);
    }

    /** Reads the record of an id. */
    public static Request<Transfer> read(final UUID id) {
        return new Read<>(0, answer -> all(answer).get(0), Layout.putId(Operation.LOOKUP_TRANSFER.frame(), Layout.ID_LO, id));
    }

    /** Reads the records of several ids at the same moment. */
    public static Request<List<Transfer>> readAll(final List<UUID> ids) {
        return readAll(ids, 0);
    }

    /** As {@link #readAll}, with their references and scopes. The node needs a history for those. */
    public static Request<List<Transfer>> readAllNamed(final List<UUID> ids) {
        return readAll(ids, Message.REFERENCES);
    }

    private static Request<List<Transfer>> readAll(final List<UUID> ids, final int options) {
        return new Read<>(options, Transfer::all,
            ids.stream().map(id -> Layout.putId(Operation.LOOKUP_TRANSFER.frame(), Layout.ID_LO, id)).toArray(ByteBuffer[]::new));
    }

    /**
     * Finds all records with a reference, oldest first, also declined ones. The answer includes every payment that this client
     * has made before. The node needs a history.
     */
    public static Request<List<Transfer>> search(final String reference) {
        final byte[] text = Layout.utf8("reference", reference, 1, Layout.REFERENCE_BYTES);
        return new Read<>(Message.SEARCH | Message.REFERENCES, Transfer::all, ByteBuffer.wrap(Arrays.copyOf(text, Layout.COMMAND_BYTES)));
    }

    private static List<Transfer> all(final Answer answer) {
        final List<String> references = answer.references();
        final List<Transfer> records = new ArrayList<>();
        for (int i = 0; i < answer.results(); i++) {
            final Reason code = Reason.ofNumber(answer.code(i));
            if (code != Reason.OK && code != Reason.DECLINED && code != Reason.ALREADY_REVERSED && code != Reason.NOT_FOUND) {
                throw new UnansweredException(code.text());
            }
            final String scope = references.get(references.size() - answer.results() + i);
            records.add(new Transfer(answer.frame(i), references.get(i), scope, Legs.of(answer, i)));
        }
        return records;
    }

    /** {@code OK}, {@code DECLINED}, {@code ALREADY_REVERSED}, or {@code NOT_FOUND}: the command may still arrive. */
    public Reason result() {
        return Reason.ofNumber(frame.getChar(Layout.RESULT_CODE));
    }

    /** Reason of a decline; {@code OK} if there was none. */
    public Reason reason() {
        return Reason.ofNumber(frame.getChar(Layout.RESULT_REASON));
    }

    /** Number of the leg that was declined, from 1; 0 = none, or the command has only one. */
    public int leg() {
        return frame.get(Layout.RESULT_LEG) & 0xFF;
    }

    /** All legs of the payment, each with what was refunded of it. Rows of statements have none. */
    public Legs legs() {
        return legs;
    }

    /** Id of the command. */
    public UUID id() {
        return Layout.id(frame, 32);
    }

    /** Order number of a statement's row or a search's record; null = it has none, or the node has no history. */
    public String reference() {
        return reference;
    }

    /** Operation, such as {@code transfer}, {@code capture} or {@code refund}. */
    public String kind() {
        return Operation.text(frame.get(128));
    }

    /** Whether it is a {@code confirm} or an {@code unconfirm}. Its amount is no money that has moved. */
    public boolean isConfirmation() {
        return kind().equals(Operation.CONFIRM.text) || kind().equals(Operation.UNCONFIRM.text);
    }

    /** Event of an order that has made the record; null = a command with an id has made it. */
    public OrderEvent.Kind step() {
        final int number = frame.getChar(126) >>> 10 & 15;
        return number == 0 ? null : Layout.numbered(STEPS, number);
    }

    /** Scope of a payment or authorization that has its {@link #reference}; otherwise null. */
    public String scope() {
        return scope;
    }

    /** Amount in the smallest unit. */
    public long amount() {
        return frame.getLong(48);
    }

    /** Account that paid. */
    public long debitAccountId() {
        return frame.getLong(56);
    }

    /** Account that received. */
    public long creditAccountId() {
        return frame.getLong(64);
    }

    /** Id of the hold, of the original command or of the attempt before; all zeros if there is none. */
    public UUID otherId() {
        return isHold() && reason() != Reason.OK ? new UUID(0, 0) : Layout.id(frame, 72);
    }

    /** Your own number. */
    public UUID userData128() {
        return Layout.id(frame, 88);
    }

    /** Your own number. */
    public long userData64() {
        return frame.getLong(104);
    }

    /** Your own number. */
    public int userData32() {
        return frame.getInt(112);
    }

    /** Currency. */
    public int ledger() {
        return frame.getInt(120);
    }

    /** Kind of transfer. */
    public int code() {
        return frame.getChar(124);
    }

    /** Whether the command had a flag. */
    public boolean has(final Flag flag) {
        return flag.template == Layout.OF_TRANSFER && (frame.getChar(126) & flag.bit) != 0;
    }

    /** Returns true if a chain has gone on after its command. */
    @Internal
    public boolean isLinked() {
        return (frame.getChar(126) & Layout.LINKED) != 0;
    }

    /** Whether it is a capture that has left a rest reserved, or one of several holds of a call. */
    @Internal
    public boolean isOneOfSeveral() {
        final int flag = kind().equals("capture") ? NOT_FINAL : kind().equals("hold") ? MORE_LEGS : 0;
        return (frame.getChar(126) & flag) != 0;
    }

    /** Returns true if it is a reversal that has freed only a part of its hold. */
    @Internal
    public boolean isPartialRelease() {
        return kind().equals("reverse") && (frame.getChar(126) & NOT_FINAL) != 0;
    }

    /** Book date; null = the command came before the first day-cut. */
    public LocalDate bookDate() {
        return frame.getInt(132) == 0 ? null : LocalDate.ofEpochDay(frame.getInt(132));
    }

    /** Time in the ledger, in nanoseconds since 1970. */
    public long timestampNs() {
        return frame.getLong(136);
    }

    /** Permanent number in the ledger. */
    public long sequence() {
        return frame.getLong(152);
    }

    /** Sum of the refunds. It has this meaning only for a transfer or capture. */
    public long refunded() {
        return frame.getLong(144);
    }

    /** Number of the key that has sent the command, as {@code suanpan keys list} shows it; 0 = none. */
    public int key() {
        return frame.getChar(reason() == Reason.OK ? 160 : isHold() ? 72 : 130);
    }

    /** State of a hold: {@code held}, {@code captured}, {@code released} or {@code expired}; empty for other records. */
    public String status() {
        return isHold() && result() == Reason.OK ? STATES[frame.get(129)] : "";
    }

    /** Object that a reversal has found, as in {@link Outcome#reversed()}; empty for other records. */
    public String reversed() {
        return kind().equals(Operation.REVERSE.text) && result() == Reason.OK ? Outcome.UNDONE[frame.get(129)] : "";
    }

    /** Whether this is a hold that can still be captured. */
    public boolean isOpen() {
        return status().equals("held");
    }

    /** Amount that an open hold still reserves; 0 for other records. */
    public long remaining() {
        return isOpen() ? frame.getLong(144) : 0;
    }

    /** Life of a hold in seconds; 0 = it never expires, or this is no hold. */
    public int timeoutS() {
        return isHold() ? frame.getInt(116) : 0;
    }

    /** Share that captures may take on top of a hold, in basis points. */
    public int overcaptureBps() {
        return frame.getChar(130);
    }

    private boolean isHold() {
        return kind().equals(Operation.HOLD.text);
    }
}

package io.suanpan.client;

import io.suanpan.client.api.Internal;
import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import io.suanpan.client.wire.Operation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Order as it is after a call. Amounts are in the smallest unit of the currency. Only a {@link #read} has the rule, all parties, the
 * metadata and the timeline. A call on a cart, which has several payees or their own rules, also has the rule and the payees. Immutable.
 */
public final class OrderRecord {
    private final ByteBuffer frame;
    private final List<ByteBuffer> rows;
    private final String scope;
    private final String number;

    OrderRecord(final ByteBuffer frame, final List<ByteBuffer> rows) {
        this(frame, rows, null, null);
    }

    OrderRecord(final ByteBuffer frame, final List<ByteBuffer> rows, final String scope, final String number) {
        this.frame = frame;
        this.rows = rows;
        this.scope = scope;
        this.number = number;
    }

    /** Reads an order without a scope. The answer is null if there is none; it may still arrive. */
    public static Request<OrderRecord> read(final String number) {
        return read(null, number);
    }

    /** Reads an order of a scope, as {@link #read(String)} does. */
    public static Request<OrderRecord> read(final String scope, final String number) {
        return new Lookup(scope, number, false);
    }

    /** As {@link #read(String, String)}, but the answer is also null if the number belongs to commands with ids. */
    @Internal
    public static Request<OrderRecord> readIfShown(final String scope, final String number) {
        return new Lookup(scope, number, true);
    }

    /** Number of an order that was read or listed; otherwise null. */
    public String number() {
        return number;
    }

    /** Id of the first posting of an order that was read. */
    @Internal
    public UUID id() {
        return Layout.id(frame, Layout.RESULT_ID_LO);
    }

    /** Scope of such an order; null = none. */
    public String scope() {
        return scope;
    }

    /** Returns false if the number was cancelled, but no order has ever had it. Check the scope, if you expected one. */
    public boolean hasArrived() {
        return attempt() > 0;
    }

    /** Attempt of the payment or step that is judged anew, after a decline, a failure or an expiry; 0 = none. */
    public int nextAttempt() {
        return frame.getChar(Layout.ORDER_NEXT_ATTEMPT);
    }

    /** Amount that the payees keep, after fees, refunds and disputes. It can be negative. */
    public long kept() {
        return rows(Layout.OF_ORDER_TERMS_ROW).findFirst().map(row -> row.getLong(Layout.TERMS_KEPT))
            .orElseGet(() -> net() - refunded() - disputed() - chargedBack() + feeRefunded() - otherFees());
    }

    /** Present state. */
    public OrderState state() {
        return Layout.numbered(OrderState.values(), frame.get(Layout.ORDER_STATE));
    }

    /** Result of the last attempt of a declined order; {@code OK} in other states. */
    public Reason reason() {
        return Reason.ofNumber(frame.getChar(Layout.ORDER_REASON));
    }

    /** Attempt that was made, or the last one that was declined; 0 = none has arrived. */
    public int attempt() {
        return frame.getChar(Layout.ORDER_ATTEMPT);
    }

    /** Currency. */
    public int ledger() {
        return frame.getInt(Layout.ORDER_LEDGER);
    }

    /** Code of the postings, apart from fees. */
    public int code() {
        return frame.getChar(Layout.ORDER_CODE);
    }

    /** First payer. */
    public long payer() {
        return frame.getLong(Layout.ORDER_PAYER);
    }

    /** First payee. */
    public long payee() {
        return frame.getLong(Layout.ORDER_PAYEE);
    }

    /** Amount that was ordered. */
    public long amount() {
        return frame.getLong(Layout.ORDER_AMOUNT);
    }

    /** Amount that can still be captured. */
    public long reserved() {
        return frame.getLong(Layout.ORDER_RESERVED);
    }

    /** Amount that was paid. */
    public long captured() {
        return frame.getLong(Layout.ORDER_CAPTURED);
    }

    /** Fees that payees and payers have paid, without those of disputes. */
    public long fee() {
        return frame.getLong(Layout.ORDER_FEE);
    }

    /** Amount that the payees have got, less their fees. */
    public long net() {
        return frame.getLong(Layout.ORDER_NET);
    }

    /** Amount that refunds and a cancellation have given back. */
    public long refunded() {
        return frame.getLong(Layout.ORDER_REFUNDED);
    }

    /** Part of the fee that they have returned. */
    public long feeRefunded() {
        return frame.getLong(Layout.ORDER_FEE_REFUNDED);
    }

    /** Amount that open disputes have taken back. */
    public long disputed() {
        return frame.getLong(Layout.ORDER_DISPUTED);
    }

    /** Amount that lost disputes have taken back. */
    public long chargedBack() {
        return frame.getLong(Layout.ORDER_CHARGED_BACK);
    }

    /** Version of the fee rule; 0 = none. */
    public int ruleVersion() {
        return frame.getInt(Layout.ORDER_RULE_VERSION);
    }

    /** Name of the fee rule; null = none. */
    public String rule() {
        return rows(Layout.OF_ORDER_TERMS_ROW).findFirst().map(row -> Layout.text(row, Layout.TERMS_RULE, Layout.RULE_BYTES)).orElse(null);
    }

    /** Shares of the payers by account, in their order. */
    public Map<Long, Long> payers() {
        return parties(Layout.PAYER);
    }

    /** Shares of the payees by account, in their order. */
    public Map<Long, Long> payees() {
        return parties(Layout.PAYEE);
    }

    /** Figures of the payees, in their order. The answer of a call lacks them if the node had no room; then read the order. */
    public List<PayeeRecord> payeeFigures() {
        return partyRows(Layout.PAYEE).map(PayeeRecord::new).collect(Collectors.toList());
    }

    /** Texts that the caller has stored with the order. */
    public Map<String, String> metadata() {
        return metadata(rows(Layout.OF_ORDER_TERMS_ROW), Layout.TERMS_TEXT);
    }

    /** Joins the texts that rows have at an offset. */
    static Map<String, String> metadata(final Stream<ByteBuffer> rows, final int offset) {
        final byte[] bytes = new byte[Layout.METADATA_BYTES];
        final ByteBuffer parts = ByteBuffer.wrap(bytes);
        rows.forEach(row -> parts.put(row.array(), row.arrayOffset() + offset, Layout.REFERENCE_BYTES));
        final String[] items = new String(bytes, StandardCharsets.UTF_8).split(OrderCommand.END_OF_ITEM, -1);
        final Map<String, String> metadata = new LinkedHashMap<>();
        for (int i = 0; i + 2 < items.length; i += 2) {
            metadata.put(items[i], items[i + 1]);
        }
        return Collections.unmodifiableMap(metadata);
    }

    /** Events, the oldest first. */
    public List<OrderEvent> timeline() {
        final List<OrderEvent> events = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i).getChar(Layout.TEMPLATE) == Layout.OF_ORDER_EVENT_ROW) {
                int end = i + 1;
                while (end < rows.size() && rows.get(end).getChar(Layout.TEMPLATE) != Layout.OF_ORDER_EVENT_ROW) {
                    end++;
                }
                events.add(new OrderEvent(rows.get(i), rows.subList(i + 1, end)));
            }
        }
        return events;
    }

    /** Number of older events that the timeline leaves out. */
    public int eventsOmitted() {
        return frame.getChar(Layout.ORDER_EVENTS) - timeline().size();
    }

    /** Returned fees on top, and the fees of disputes. Only an answer without rows has them. */
    private long otherFees() {
        return (frame.get(Layout.OTHER_FEES_HI) & 0xFFL) << Integer.SIZE | Integer.toUnsignedLong(frame.getInt(Layout.OTHER_FEES_LO));
    }

    private Map<Long, Long> parties(final int side) {
        return partyRows(side).collect(Collectors.toMap(
            row -> row.getLong(Layout.PARTY_ACCOUNT_ID), row -> row.getLong(Layout.PARTY_AMOUNT), Long::sum, LinkedHashMap::new));
    }

    private Stream<ByteBuffer> partyRows(final int side) {
        return rows(Layout.OF_ORDER_PARTY_ROW).filter(row -> row.getInt(Layout.PARTY_SIDE) == side);
    }

    private Stream<ByteBuffer> rows(final int template) {
        return ofTemplate(rows, template);
    }

    static Stream<ByteBuffer> ofTemplate(final List<ByteBuffer> rows, final int template) {
        return rows.stream().filter(row -> row.getChar(Layout.TEMPLATE) == template);
    }

    private static final class Lookup extends Request<OrderRecord> {
        private final OrderCommand command;
        private final boolean isLenient;
        private final String scope;
        private final String number;

        Lookup(final String scope, final String number, final boolean isLenient) {
            this.isLenient = isLenient;
            this.command = new OrderCommand(Operation.LOOKUP_ORDER, number).scope(scope);
            this.scope = scope;
            this.number = number;
        }

        @Override
        int commands() {
            return 1;
        }

        @Override
        int references() {
            return command.references();
        }

        @Override
        int options() {
            return Message.LOCAL;
        }

        @Override
        void write(final Message message) {
            command.write(message);
        }

        @Override
        OrderRecord read(final Answer answer, final int first, final boolean wasLost) {
            if (isLenient && Reason.ofNumber(answer.code(first)) == Reason.ORDER_NEEDS_IDS) {
                return null;
            }
            if (answer.omitsLegs(first)) {
                throw new UnansweredException("the node has no room for the timeline in its answer");
            }
            final List<ByteBuffer> page = Read.page(answer, (row, reference) -> row);
            return page == null ? null : new OrderRecord(answer.frame(first), page, scope, number);
        }
    }
}

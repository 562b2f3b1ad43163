package io.suanpan.engine.command;

import io.suanpan.engine.api.Internal;
import io.suanpan.engine.sbe.OrderChannelRowDecoder;
import io.suanpan.engine.sbe.OrderCommandEncoder;
import io.suanpan.engine.sbe.OrderEventRowDecoder;
import io.suanpan.engine.sbe.OrderNameResultDecoder;
import io.suanpan.engine.sbe.OrderPartyRowDecoder;
import io.suanpan.engine.sbe.OrderResultDecoder;
import io.suanpan.engine.sbe.OrderStepRowDecoder;
import io.suanpan.engine.sbe.OrderTermsRowDecoder;
import io.suanpan.engine.sbe.PartyExtensionEncoder;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.engine.wire.Scopes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/** Converts the calls on orders and their answers between values and frames. Allocates. */
public final class OrderCodec {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int PART = ReferenceFrames.MAX_BYTES;

    private OrderCodec() {}

    /**
     * Reads a whole call from a checked batch. Its rule is the key of the name.
     *
     * @param number index of its {@link Extension#ORDER_NUMBER}
     */
    public static Command decode(final FrameWindow frames, final int number) {
        final UnsafeBuffer buffer = frames.buffer();
        final int index = number - ReferenceFrames.distance(buffer, frames.offset(number));
        return decode(buffer, frames.offset(index)).toBuilder().order(terms(frames, number)).build();
    }

    /** Reads only the terms of that call. */
    @Internal
    public static OrderTerms terms(final FrameWindow frames, final int number) {
        final int index = number - ReferenceFrames.distance(frames.buffer(), frames.offset(number));
        final List<Integer> extensions = new ArrayList<>(1);
        for (int i = number; extendsSame(frames, i, index); i++) {
            extensions.add(frames.offset(i));
        }
        return terms(frames.buffer(), frames.offset(index), extensions);
    }

    /** Reads the terms of the call at an offset, given the offsets of its extensions. */
    public static OrderTerms terms(final UnsafeBuffer buffer, final int offset, final List<Integer> extensions) {
        if (extensions.size() == 1 && Extension.ORDER_NUMBER.isAt(buffer, extensions.get(0))) {
            return plainTerms(buffer, offset, ReferenceFrames.text(buffer, extensions.get(0)));
        }
        final List<List<Party>> sides = List.of(new ArrayList<>(), new ArrayList<>());
        final ByteBuffer metadata = ByteBuffer.allocate(OrderFrames.METADATA_BYTES);
        String number = "";
        String step = "";
        ChannelNumber channel = ChannelNumber.NONE;
        for (final int at : extensions) {
            switch (Extension.of(buffer, at)) {
                case ORDER_NUMBER -> number = ReferenceFrames.text(buffer, at);
                case STEP_NUMBER -> step = ReferenceFrames.text(buffer, at);
                case METADATA -> append(buffer, at + ReferenceFrames.TEXT, metadata);
                case CHANNEL_NUMBER -> channel = new ChannelNumber(OrderFrames.channel(buffer, offset), ReferenceFrames.text(buffer, at));
                default -> addParty(buffer, at, RuleNames.text(buffer.getLong(at + OrderFrames.OWN_RULE, ORDER)), sides);
            }
        }
        return new OrderTerms(OrderFrames.scope(buffer, offset), number, step, (int) Field.ORDER_ATTEMPT.lo(buffer, offset),
            sides.get(OrderFrames.PAYER), sides.get(OrderFrames.PAYEE), Field.FEE.lo(buffer, offset), metadata(metadata),
            Field.STEP_PAYEE.lo(buffer, offset), channel);
    }

    /** Reads what the frame of a call has, without its extensions. */
    static Command decode(final UnsafeBuffer buffer, final int offset) {
        return Command.of(Operation.ofNumber(CommandFrame.operation(buffer, offset))).flags(CommandFrame.flags(buffer, offset))
            .debitAccountId(CommandFrame.debitAccountId(buffer, offset)).creditAccountId(CommandFrame.creditAccountId(buffer, offset))
            .amount(CommandFrame.amount(buffer, offset)).code(CommandFrame.code(buffer, offset))
            .timeoutS(CommandFrame.timeoutS(buffer, offset)).rule(RuleNames.read(buffer, offset))
            .order(plainTerms(buffer, offset, "")).build();
    }

    private static OrderTerms plainTerms(final UnsafeBuffer buffer, final int offset, final String number) {
        return new OrderTerms(OrderFrames.scope(buffer, offset), number, "", (int) Field.ORDER_ATTEMPT.lo(buffer, offset), List.of(),
            List.of(), Field.FEE.lo(buffer, offset), Map.of(), Field.STEP_PAYEE.lo(buffer, offset), ChannelNumber.NONE);
    }

    /** Returns true if the frame at an index exists, and is an extension of a command. Allocates nothing. */
    public static boolean extendsSame(final FrameWindow frames, final int index, final int command) {
        return index < frames.count() && CommandFrame.operation(frames.buffer(), frames.offset(index)) == Extension.OPERATION
            && index - ReferenceFrames.distance(frames.buffer(), frames.offset(index)) == command;
    }

    /** Fills the new frame of a call, apart from its rule. */
    static void encode(final Command call, final UnsafeBuffer buffer, final int offset) {
        final OrderTerms terms = call.order();
        if (terms == null || !(terms.scope().isEmpty() || OrderFrames.isScope(terms.scope())) || terms.attempt() >>> Short.SIZE != 0) {
            throw new IllegalArgumentException("order: is missing or malformed; create the command with OrderCall");
        }
        new OrderCommandEncoder().wrap(buffer, offset + FrameMemory.HEADER).code(call.code()).attempt(terms.attempt())
            .payer(call.debitAccountId()).payee(call.creditAccountId()).amount(call.amount()).timeoutS(call.timeoutS()).fee(terms.fee())
            .stepPayee(terms.stepPayee()).channel(terms.channel().channel());
        buffer.putBytes(offset + OrderFrames.SCOPE, Scopes.bytes(terms.scope()));
    }

    /** Number of the extensions of a call. */
    public static int extensions(final OrderTerms terms) {
        return count(terms.number()) + count(terms.stepNumber()) + (bytes(terms.metadata()).length + PART - 1) / PART
            + terms.payers().size() + terms.payees().size() + count(terms.channel().number());
    }

    private static int count(final String number) {
        return number.isEmpty() ? 0 : 1;
    }

    /** Appends the extensions of the call at an index. */
    static void extend(final CommandBatch batch, final int index, final OrderTerms terms) {
        final UnsafeBuffer buffer = batch.buffer();
        if (CommandFrame.operation(buffer, index << CommandFrame.SHIFT) != Operation.FIND_ORDER.number()) {
            putNumber(terms.number(), buffer, batch.attach(index, Extension.ORDER_NUMBER));
        }
        if (!terms.stepNumber().isEmpty()) {
            putNumber(terms.stepNumber(), buffer, batch.attach(index, Extension.STEP_NUMBER));
        }
        final byte[] metadata = bytes(terms.metadata());
        for (int at = 0; at < metadata.length; at += PART) {
            buffer.putBytes(batch.attach(index, Extension.METADATA) + ReferenceFrames.TEXT, metadata, at,
                Math.min(PART, metadata.length - at));
        }
        for (int side = OrderFrames.PAYER; side <= OrderFrames.PAYEE; side++) {
            for (final Party party : side == OrderFrames.PAYER ? terms.payers() : terms.payees()) {
                new PartyExtensionEncoder().wrap(buffer, batch.attach(index, Extension.PARTY) + FrameMemory.HEADER).side(side)
                    .accountId(party.account()).amount(party.amount()).ruleKey(party.rule().isEmpty() ? 0 : RuleNames.key(party.rule()));
            }
        }
        if (!terms.channel().number().isEmpty()) {
            putNumber(terms.channel().number(), buffer, batch.attach(index, Extension.CHANNEL_NUMBER));
        }
    }

    /** Reads an {@code OrderNameResult}. */
    static OrderName name(final UnsafeBuffer buffer, final int frame) {
        return new OrderName(Scopes.text(buffer, frame + FrameMemory.HEADER + OrderNameResultDecoder.scopeEncodingOffset()),
            text(buffer, frame + FrameMemory.HEADER + OrderNameResultDecoder.textEncodingOffset(), PART));
    }

    /** Reads the order in an {@code OrderResult}, with its rows. */
    static OrderRecord record(final OrderResultDecoder order, final RowPage rows) {
        if (rows.count() == 0) {
            return record(order, "", List.of(), List.of(), Map.of(), List.of(), keptWithoutRows(order), List.of());
        }
        final List<List<Party>> sides = List.of(new ArrayList<>(), new ArrayList<>());
        final List<PayeeRecord> payees = new ArrayList<>();
        final List<OrderEvent> events = new ArrayList<>();
        final ByteBuffer metadata = ByteBuffer.allocate(OrderFrames.METADATA_BYTES);
        final UnsafeBuffer buffer = rows.buffer();
        String rule = "";
        long kept = keptWithoutRows(order);
        for (int i = 0; i < rows.count(); i++) {
            final int body = rows.offset(i) + FrameMemory.HEADER;
            switch (ResultFrame.templateId(buffer, rows.offset(i))) {
                case OrderPartyRowDecoder.TEMPLATE_ID -> {
                    final PayeeRecord party = party(buffer, body);
                    addParty(buffer, rows.offset(i), party.rule(), sides);
                    if (buffer.getInt(rows.offset(i) + OrderFrames.SIDE, ORDER) == OrderFrames.PAYEE) {
                        payees.add(party);
                    }
                }
                case OrderEventRowDecoder.TEMPLATE_ID -> events.add(event(rows, i));
                case OrderTermsRowDecoder.TEMPLATE_ID -> {
                    rule = RuleNames.text(buffer, body + OrderTermsRowDecoder.ruleEncodingOffset());
                    kept = buffer.getLong(body + OrderTermsRowDecoder.keptEncodingOffset(), ORDER);
                    append(buffer, body + OrderTermsRowDecoder.textEncodingOffset(), metadata);
                }
                default -> { // a later release can add rows
                }
            }
        }
        return record(order, rule, List.copyOf(sides.get(OrderFrames.PAYER)), List.copyOf(sides.get(OrderFrames.PAYEE)), metadata(metadata),
            List.copyOf(events), kept, List.copyOf(payees));
    }

    private static OrderRecord record(final OrderResultDecoder order, final String rule, final List<Party> payers, final List<Party> payees,
        final Map<String, String> metadata, final List<OrderEvent> events, final long kept, final List<PayeeRecord> figures) {
        return new OrderRecord(OrderState.ofNumber(order.state()), order.attempt(), order.payer(), order.payee(), (int) order.ledger(),
            order.code(), order.amount(), order.reserved(), order.captured(), order.fee(), order.net(), order.refunded(),
            order.feeRefunded(), order.disputed(), order.chargedBack(), (int) order.ruleVersion(), rule, payers, payees, metadata, events,
            order.events() - events.size(), kept, order.nextAttempt(), figures);
    }

    private static PayeeRecord party(final UnsafeBuffer buffer, final int body) {
        final OrderPartyRowDecoder row = new OrderPartyRowDecoder().wrap(buffer, body, OrderPartyRowDecoder.BLOCK_LENGTH,
            OrderPartyRowDecoder.SCHEMA_VERSION);
        return new PayeeRecord(row.accountId(), row.amount(), row.reserved(), row.captured(), row.fee(), row.refunded(), row.feeRefunded(),
            row.disputed(), row.chargedBack(), row.kept(), RuleNames.text(buffer, body + OrderPartyRowDecoder.ruleEncodingOffset()),
            (int) row.ruleVersion());
    }

    private static String text(final UnsafeBuffer buffer, final int at, final int most) {
        return buffer.getStringWithoutLengthUtf8(at, ReferenceFrames.length(buffer, at, most));
    }

    /** Returns true if texts keep the rule of {@link FieldType#METADATA}. */
    public static boolean isMetadata(final Map<String, String> metadata) {
        return Stream.concat(metadata.keySet().stream(), metadata.values().stream()).flatMapToInt(String::codePoints)
            .noneMatch(c -> Character.isISOControl(c) || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE))
            && bytes(metadata).length <= OrderFrames.METADATA_BYTES;
    }

    private static long keptWithoutRows(final OrderResultDecoder order) {
        final long high = order.buffer().getByte(order.offset() - FrameMemory.HEADER + OrderFrames.OTHER_FEES_HI) & 0xFFL;
        return order.net() - order.refunded() - order.disputed() - order.chargedBack() + order.feeRefunded()
            - (high << Integer.SIZE | Integer.toUnsignedLong(order.legPosition()));
    }

    private static byte[] bytes(final Map<String, String> metadata) {
        return metadata.isEmpty() ? new byte[0]
            : metadata.keySet().stream().sorted(Comparator.comparing(key -> key.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned))
                .map(key -> key + OrderFrames.END_OF_ITEM + metadata.get(key) + OrderFrames.END_OF_ITEM).collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    private static Map<String, String> metadata(final ByteBuffer bytes) {
        if (bytes.position() == 0) {
            return Map.of();
        }
        final String[] items = new String(bytes.array(), bytes.arrayOffset(), bytes.position(), StandardCharsets.UTF_8)
            .split(String.valueOf(OrderFrames.END_OF_ITEM), -1);
        final Map<String, String> metadata = new TreeMap<>();
        for (int i = 0; i + 1 < items.length; i += 2) {
            metadata.put(items[i], items[i + 1]);
        }
        return Collections.unmodifiableMap(metadata);
    }

    private static void append(final UnsafeBuffer buffer, final int text, final ByteBuffer target) {
        buffer.getBytes(text, target, ReferenceFrames.length(buffer, text, PART));
    }

    /** An extension and a row have a party in the same place. */
    private static void addParty(final UnsafeBuffer buffer, final int frame, final String rule, final List<List<Party>> sides) {
        sides.get(buffer.getInt(frame + OrderFrames.SIDE, ORDER))
            .add(new Party(buffer.getLong(frame + OrderFrames.ACCOUNT, ORDER), buffer.getLong(frame + OrderFrames.SHARE, ORDER), rule));
    }

    private static void putNumber(final String number, final UnsafeBuffer buffer, final int frame) {
        if (!ReferenceFrames.isValid(number)) {
            throw new IllegalArgumentException("number: " + ReferenceFrames.RULE);
        }
        buffer.putStringWithoutLengthUtf8(frame + ReferenceFrames.TEXT, number);
    }

    private static OrderEvent event(final RowPage rows, final int index) {
        final UnsafeBuffer buffer = rows.buffer();
        final ByteBuffer metadata = ByteBuffer.allocate(OrderFrames.METADATA_BYTES);
        int timeoutS = 0;
        int i = index + 1;
        for (; i < rows.count() && ResultFrame.templateId(buffer, rows.offset(i)) == OrderStepRowDecoder.TEMPLATE_ID; i++) {
            timeoutS = buffer.getInt(rows.offset(i) + FrameMemory.HEADER + OrderStepRowDecoder.timeoutSEncodingOffset(), ORDER);
            append(buffer, rows.offset(i) + FrameMemory.HEADER + OrderStepRowDecoder.textEncodingOffset(), metadata);
        }
        final int body = rows.offset(index) + FrameMemory.HEADER;
        final OrderEventRowDecoder row = new OrderEventRowDecoder().wrap(buffer, body, OrderEventRowDecoder.BLOCK_LENGTH,
            OrderEventRowDecoder.SCHEMA_VERSION);
        final boolean hasChannel = i < rows.count() && ResultFrame.templateId(buffer, rows.offset(i)) == OrderChannelRowDecoder.TEMPLATE_ID;
        final int channel = rows.offset(i) + FrameMemory.HEADER;
        return new OrderEvent(OrderEvent.Kind.ofNumber(row.kind()), ResultCode.ofNumber(row.resultCode()),
            text(buffer, body + OrderEventRowDecoder.textEncodingOffset(), PART), row.attempt(), row.amount(), row.fee(),
            new Id128(row.idHi(), row.idLo()), row.timestamp(), row.bookDate(), row.payer(), row.payee(), row.round(),
            row.feeReturned() != 0, timeoutS, metadata(metadata), row.byChannel() != 0,
            hasChannel ? buffer.getLong(channel + OrderChannelRowDecoder.channelEncodingOffset(), ORDER) : 0,
            hasChannel ? text(buffer, channel + OrderChannelRowDecoder.textEncodingOffset(), OrderFrames.CHANNEL_NUMBER_BYTES) : "");
    }
}

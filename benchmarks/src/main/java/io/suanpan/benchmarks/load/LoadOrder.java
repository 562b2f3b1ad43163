package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.sbe.TransferCommandEncoder;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Call on an order. The customer pays the amount to the merchant, and the merchant pays each fee to {@link #FEE_ACCOUNT}.
 *
 * @param id       its id, or the source of its {@link #number}
 * @param original id of the order, if the call is a step with a number of its own; otherwise null
 * @param customer account that pays the order
 * @param merchant account that receives the order; of a cart, the first of {@link #SELLERS} successive accounts with equal shares
 * @param amount   in minor units
 */
public record LoadOrder(CallKind kind, UUID id, UUID original, long customer, long merchant, long amount) {
    /** Sellers of a cart. */
    public static final int SELLERS = 3;
    /** Time for which an authorization reserves its amount: longer than any run. */
    public static final int HOLD_SECONDS = 7 * 86_400;
    /** Account that receives all fees. */
    public static final int FEE_ACCOUNT = Market.PLATFORM;
    /** Name of the fee rule of all orders. */
    public static final String RULE = "bench";
    /** Legs of an order, unless the user chooses. */
    public static final int LEGS = 3;
    /** Most legs that a fee rule makes. */
    public static final int MOST_LEGS = 16;
    /** Part of each fee that does not depend on the amount, in minor units. */
    public static final int FIXED_FEE = 1;

    private static final CallKind[] KINDS = CallKind.values();
    private static final int FIRST_RATE_PPM = 6_000;
    private static final int MILLION = 1_000_000;
    private static final int TIME_CHARS = 12;
    private static final int SHORTEST = 20;
    private static final int LENGTHS = 11;
    private static final String DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final int RADIX = 36;
    private static final int DECIMAL = 10;
    /** 36^8 serial numbers. Multiplying by a prime shuffles them, and keeps them distinct. */
    private static final long SERIALS = 2_821_109_907_456L;
    private static final long PRIME = 1_000_003;

    /** Reads a frame that {@link #addTo} wrote. */
    public static LoadOrder of(final CommandBatch batch, final int index) {
        final UnsafeBuffer frames = batch.buffer();
        final int offset = index << CommandFrame.SHIFT;
        final CallKind kind = kind(batch, index);
        final boolean isStep = kind.isRefund() || kind == CallKind.CAPTURE;
        return new LoadOrder(kind, new UUID(CommandFrame.idHi(frames, offset), CommandFrame.idLo(frames, offset)),
            isStep ? new UUID(CommandFrame.referenceHi(frames, offset), CommandFrame.referenceLo(frames, offset)) : null,
            CommandFrame.debitAccountId(frames, offset), CommandFrame.creditAccountId(frames, offset), CommandFrame.amount(frames, offset));
    }

    /** Reads only the kind of such a frame. */
    public static CallKind kind(final CommandBatch batch, final int index) {
        return KINDS[CommandFrame.code(batch.buffer(), index << CommandFrame.SHIFT)];
    }

    /** Adds a frame that carries this call to a target, which makes its own request of it. */
    public void addTo(final CommandBatch batch) {
        final TransferCommandEncoder frame = batch.transfer(Operation.PAY).code(kind.ordinal()).idLo(id.getLeastSignificantBits())
            .idHi(id.getMostSignificantBits()).debitAccountId(customer).creditAccountId(merchant).amount(amount);
        if (original != null) {
            frame.referenceLo(original.getLeastSignificantBits()).referenceHi(original.getMostSignificantBits());
        }
    }

    /** Command of the engine that sets the fees of all orders with a number of legs. */
    public static Command rule(final int legs) {
        return Command.of(Operation.SET_RULE).rule(RULE).fees(IntStream.range(1, legs)
            .mapToObj(fee -> Fee.to(FEE_ACCOUNT, Population.TRANSFER_CODE + fee).withFixed(FIXED_FEE).withRatePpm(ratePpm(fee))).toList())
            .build();
    }

    /** The same as {@link #rule}, for the Java client. */
    public static io.suanpan.client.Command clientRule(final int legs) {
        return io.suanpan.client.Command.setRule(RULE, IntStream.range(1, legs)
            .mapToObj(fee -> io.suanpan.client.Fee.to(FEE_ACCOUNT, Population.TRANSFER_CODE + fee).fixed(FIXED_FEE).ratePpm(ratePpm(fee)))
            .toArray(io.suanpan.client.Fee[]::new));
    }

    /** Command of the engine that makes this call. */
    public Command call() {
        final String number = number(id);
        final OrderCall call = switch (kind) {
            case PAY, DECLINE, REPEAT, REPEAT_OLD -> OrderCall.pay(number, customer, merchant, amount).rule(RULE);
            case AUTHORIZE -> OrderCall.pay(number, customer, merchant, amount).rule(RULE).authorize(HOLD_SECONDS);
            case CART -> OrderCall.pay(number, List.of(new Party(customer, amount)),
                IntStream.range(0, SELLERS).mapToObj(seller -> new Party(merchant + seller, amount / SELLERS)).toList()).rule(RULE);
            case CAPTURE -> OrderCall.capture(number(original), number);
            case CANCEL -> OrderCall.cancel(number);
            case REFUND, REFUND_OLD -> OrderCall.refund(number(original), number);
            case READ_OLD -> OrderCall.read(number);
        };
        return call.scope(scope()).build();
    }

    /** Scope of the order's number: each merchant has its own. */
    public String scope() {
        return "shop-" + merchant;
    }

    /** Rate of a fee in millionths, by its number from 1. */
    public static int ratePpm(final int fee) {
        return FIRST_RATE_PPM / fee;
    }

    /** Amount of a fee, by its number from 1, rounded half up. It shares no code with the ledger, whose books it checks. */
    public static long fee(final int fee, final long amount) {
        return FIXED_FEE + (amount * ratePpm(fee) + MILLION / 2) / MILLION;
    }

    /** Order number of an id of {@link IdKind#NUMBERS}: 12 digits of the time, 8 shuffled characters, and 0 to 10 random digits. */
    public static String number(final UUID id) {
        final long random = SplitMix.mix(id.getLeastSignificantBits()) >>> 1;
        final char[] text = new char[SHORTEST + (int) (random % LENGTHS)];
        writeDigits(text, 0, TIME_CHARS, id.getMostSignificantBits());
        long serial = id.getLeastSignificantBits() % SERIALS * PRIME;
        for (int i = SHORTEST - 1; i >= TIME_CHARS; i--, serial /= RADIX) {
            text[i] = DIGITS.charAt((int) (serial % RADIX));
        }
        writeDigits(text, SHORTEST, text.length, random / LENGTHS);
        return new String(text);
    }

    /** The divisors are constants, which the compiler replaces by multiplications: the load shares the cores with the servers. */
    private static void writeDigits(final char[] text, final int from, final int to, final long value) {
        long rest = value;
        for (int i = to - 1; i >= from; i--) {
            text[i] = (char) ('0' + rest % DECIMAL);
            rest /= DECIMAL;
        }
    }
}

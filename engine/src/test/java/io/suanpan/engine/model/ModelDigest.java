package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeBand;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.RuleNames;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;

/**
 * Digest of the whole state, calculated from scratch. The sum does not depend on the layout or order of any table.
 *
 * <p>A row's hash is {@code mix(kind * K(0) + Σ word(i) * K(i + 1))}, the digest {@code mix(Σ rows + header)}, all modulo
 * 2^64. {@code mix} is the finalizer of SplitMix64 (variant 13 of Stafford's mixers), {@code K(i)} an odd constant of its
 * stream.
 */
final class ModelDigest {
    private static final int ACCOUNT = 1;
    private static final int RECORD = 2;
    private static final int LIVE_HOLD = 3;
    private static final int ACCOUNT_DETAILS = 4;
    private static final int CLOSING = 5;
    private static final int VELOCITY = 6;
    private static final int FEE_RULE = 7;
    private static final int NAME = 20;
    private static final int SEQUENCE = 40;
    private static final int TIMESTAMP = 41;
    private static final int BOOK_DATE = 42;
    private static final int HORIZON = 43;
    private static final int RULES = 44;
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private final ModelState state;

    private ModelDigest(final ModelState state) {
        this.state = state;
    }

    static long of(final ModelState state, final long sequence, final long timestamp) {
        return mix(new ModelDigest(state).rows()
            + sequence * constant(SEQUENCE) + timestamp * constant(TIMESTAMP)
            + state.bookDate() * constant(BOOK_DATE) + state.records().horizonNs() * constant(HORIZON)
            + (state.rules() == 2 ? 0 : state.rules() * constant(RULES)));
    }

    private long rows() {
        long sum = state.names().rows().stream().mapToLong(words -> hash(NAME, words)).sum();
        for (final ModelAccount account : state.books().accounts()) {
            sum += row(account) + details(account);
        }
        for (final ModelRecord record : state.records().remembered().values()) {
            sum += row(record);
        }
        for (final ModelHold hold : state.records().live()) {
            sum += row(hold);
            if (!state.records().remembered().has(hold.record().serial())) {
                sum += row(hold.record());
            }
        }
        for (final ModelClosing closing : state.books().closings()) {
            sum += row(closing);
        }
        for (final Map.Entry<Long, ModelVelocity> limits : state.velocities().all()) {
            sum += row(state.account(limits.getKey()), limits.getValue());
        }
        for (final ModelFeeRules.Version version : state.feeRules().all()) {
            sum += rows(version);
        }
        return sum;
    }

    private static long rows(final ModelFeeRules.Version version) {
        final ByteBuffer name = ByteBuffer.wrap(Arrays.copyOf(version.name().getBytes(StandardCharsets.UTF_8), 32))
            .order(ByteOrder.LITTLE_ENDIAN);
        long row = version.row();
        long sum = hash(FEE_RULE, row, RuleNames.key(version.name()), version.number(), version.lines(), name.getLong(), name.getLong(),
            name.getLong(), name.getLong());
        for (final Fee fee : version.fees()) {
            sum += hash(FEE_RULE, ++row, 2 + (fee.rounding().number() << 8) + ((long) fee.code() << 16), fee.creditAccountId(), 0,
                fee.fixed(), fee.min(), fee.max(),
                fee.ratePpm() + ((long) fee.of() << 32) + (fee.onTop() ? 1L << 40 : 0) + (fee.kept() ? 1L << 41 : 0), fee.coveredBy());
            for (final FeeBand band : fee.bands()) {
                sum += hash(FEE_RULE, ++row, 2, 0, band.from(), band.fixed(), band.min(), band.max(), band.ratePpm());
            }
        }
        return sum;
    }

    /** Account data that postings change. */
    private static long row(final ModelAccount account) {
        return hash(ACCOUNT,
            account.id(), account.debitsPending(), account.debitsPosted(), account.creditsPending(),
            account.creditsPosted(), account.balances().version(),
            pack(account.ledger(), account.code(), account.flags()), account.unconfirmed());
    }

    /** Account data that postings do not change. */
    private static long details(final ModelAccount account) {
        final Command opening = account.opening();
        return hash(ACCOUNT_DETAILS,
            account.id(), opening.userData128().lo(), opening.userData128().hi(), opening.userData64(),
            Integer.toUnsignedLong(opening.userData32()), account.timestamp(), account.sequence(),
            account.creditLimit());
    }

    private long row(final ModelRecord record) {
        final Command content = record.content();
        final int status = record.status() != null ? record.status().number()
            : record.reversed() != null ? record.reversed().number() : 0;
        final long how = record.bookDate()
            | (long) (content.operation().number() % 32) << 32
            | (long) status << 37
            | (long) record.marks() << 40
            | (long) content.overcaptureBps() << 48;
        final boolean isDeclined = record.has(ModelRecord.DECLINED);
        final boolean namesAccounts = isDeclined
            && ModelAttempts.isPayment(content);
        final LongBuffer scope = ByteBuffer.wrap(Arrays.copyOf(ModelNumber.bytes(record.scope()), 32))
            .order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
        return hash(RECORD,
            content.id().lo(), content.id().hi(),
            isDeclined ? 0 : ordinal(content.debitAccountId()) | ordinal(content.creditAccountId()) << 32, content.amount(),
            namesAccounts ? content.debitAccountId() : content.reference().lo() + record.heldRule(),
            namesAccounts ? content.creditAccountId() : content.reference().hi() + scope.get(0),
            content.userData128().lo() + scope.get(1), content.userData128().hi() + scope.get(2), content.userData64() + scope.get(3),
            Integer.toUnsignedLong(content.userData32()) | (long) content.timeoutS() << 32 | (isDeclined ? scope.get(0) : 0),
            pack(content.ledger(), content.code(), content.flags()),
            how, record.timestamp(), record.sequence(),
            isDeclined ? record.reason().number() + ((long) record.declined().details().leg() << 32) + (record.settled() << 40)
                + ((long) record.keptTerms() << 41)
                : state.expiryDate(record) == 0 ? record.settled()
                : Long.MIN_VALUE + ((long) state.expiryDate(record) << 41) + record.settled() - content.amount());
    }

    private long ordinal(final long accountId) {
        return accountId == 0 ? 0 : state.account(accountId).ordinal();
    }

    private static long row(final ModelHold hold) {
        if (hold.record().status() != HoldStatus.HELD) {
            throw new AssertionError("live and not held: " + hold);
        }
        return hash(LIVE_HOLD,
            hold.record().id().lo(), hold.record().id().hi(), hold.remaining(), hold.expiryNs(), hold.captured(),
            hold.inAll());
    }

    private static long row(final ModelClosing closing) {
        final ModelAccount account = closing.account();
        return hash(CLOSING,
            account.ordinal(), closing.from(), account.debitsPending(), account.debitsPosted(),
            account.creditsPending(), account.creditsPosted());
    }

    private static long row(final ModelAccount account, final ModelVelocity velocity) {
        return hash(VELOCITY,
            account.ordinal(), velocity.maxAmount(), velocity.maxCount(), velocity.usedAmount(), velocity.usedCount(),
            velocity.bookDate(), velocity.firstHold());
    }

    private static long pack(final int ledger, final int code, final int flags) {
        return Integer.toUnsignedLong(ledger) | (long) code << 32 | (long) flags << 48;
    }

    private static long hash(final int kind, final long... words) {
        long sum = kind * constant(0);
        for (int i = 0; i < words.length; i++) {
            sum += words[i] * constant(i + 1);
        }
        return mix(sum);
    }

    private static long constant(final int index) {
        return mix((index + 1) * GOLDEN) | 1;
    }

    private static long mix(final long value) {
        long z = value;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}

package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeCodec;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultDetails;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.ReferenceFrames;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The ledger as the money rules tell it: batches, chains and time, over plain collections.
 *
 * <p>What the rules leave open and both sides follow:
 * <ul>
 *   <li>A chain is looked through before it is applied, with the expiries due at its first command done. It replays whole
 *       where each of its commands, a read at its end aside, exists with the same content; it is broken without an evaluation where only
 *       some do, by the first command that exists with another amount, or else by the first whose id is known.</li>
 *   <li>A chain that is open at the end of its batch is not looked through: it is applied in order until a command fails or
 *       the last one is reached, and then undone.</li>
 *   <li>A broken chain leaves the state with the expiries due at its last command's time, done before the next command.</li>
 *   <li>A breaker that failed transiently uses up its id after the chain is undone, so its record is the newest of that id.</li>
 * </ul>
 */
public final class ModelLedger implements LedgerUnderTest {
    private final ModelState state;
    private final ModelRules rules;
    private long sequence;
    private long timestamp;
    /** Point of the undo log at which the current chain began. */
    private int mark;

    /**
     * Creates an empty ledger.
     *
     * @param context how much it remembers
     */
    public ModelLedger(final LedgerContext context) {
        state = new ModelState(context);
        rules = new ModelRules(state);
    }

    /**
     * Applies numbered, stamped frames that make up whole batches.
     *
     * @param frames as the ledger gets them
     * @return one result for each command; references and details have none
     */
    public List<Result> apply(final FrameWindow frames) {
        final List<Result> results = new ArrayList<>(frames.count());
        final List<Stamped> batch = new ArrayList<>();
        for (int i = 0; i < frames.count(); i++) {
            final int offset = frames.offset(i);
            if (CommandFrame.operation(frames.buffer(), offset) == Operation.REFERENCE.number()) {
                attach(frames, i, batch);
            } else {
                batch.add(new Stamped(Command.decode(frames.buffer(), offset),
                    CommandFrame.timestamp(frames.buffer(), offset), CommandFrame.sequence(frames.buffer(), offset)));
            }
            if ((CommandFrame.control(frames.buffer(), offset) & CommandFrame.END_OF_BATCH) != 0) {
                results.addAll(apply(batch));
                batch.clear();
            }
        }
        if (!batch.isEmpty()) {
            throw new IllegalArgumentException("frames: the last batch has no end");
        }
        return results;
    }

    private static void attach(final FrameWindow frames, final int extension, final List<Stamped> batch) {
        final UnsafeBuffer buffer = frames.buffer();
        final int offset = frames.offset(extension);
        final int index = (int) (CommandFrame.sequence(buffer, offset) - ReferenceFrames.distance(buffer, offset)
            - batch.get(0).sequence());
        final CommandBuilder builder = batch.get(index).command().toBuilder();
        switch (Extension.of(buffer, offset)) {
            case PREVIOUS_ID ->
                builder.previousId(new Id128(CommandFrame.idHi(buffer, offset), CommandFrame.idLo(buffer, offset)));
            case FEE_LINE -> {
                final List<Fee> fees = new ArrayList<>(batch.get(index).command().fees());
                FeeCodec.read(buffer, offset, fees);
                builder.fees(fees);
            }
            case ORDER_NUMBER -> builder.order(OrderCodec.decode(frames, extension).order());
            case STEP_NUMBER, METADATA, PARTY -> {
                // read with the number
            }
            default -> builder.merchantReference(ReferenceFrames.text(buffer, offset));
        }
        batch.set(index, batch.get(index).with(builder.build()));
    }

    /** References, previous ids and fees take a sequence and a nanosecond each, behind the commands. */
    @Override
    public List<Result> apply(final List<Stamped> sent) {
        final List<Stamped> batch = flagged(sent);
        final List<Result> results = new ArrayList<>(batch.size());
        rules.beginBatch();
        boolean wasDry = false;
        int first = 0;
        while (first < batch.size()) {
            int last = first;
            while (last < batch.size() && batch.get(last).isLinked()) {
                last++;
            }
            final boolean open = last == batch.size();
            final List<Stamped> chain = batch.subList(first, open ? last : last + 1);
            final boolean isDry = chain.stream().anyMatch(stamped -> stamped.has(TransferFlags.DRY_RUN));
            endUnit(wasDry, isDry);
            results.addAll(isDry ? applyDry(chain, open) : applyOne(chain, open));
            wasDry = isDry;
            first += chain.size();
        }
        endUnit(wasDry, false);
        final int attached = batch.stream().mapToInt(stamped -> stamped.command().frames() - 1).sum();
        sequence += attached;
        timestamp += attached;
        if (attached > 0) {
            state.expire(timestamp);
        }
        state.commit();
        return results;
    }

    /** Gives commands with a reference their flag, and the further legs of such a payment too. */
    private static List<Stamped> flagged(final List<Stamped> sent) {
        final List<Stamped> batch = new ArrayList<>(sent);
        for (int first = 0; first < sent.size(); first++) {
            final Command head = sent.get(first).command();
            for (int i = first; !head.merchantReference().isEmpty() && i < sent.size() && (i == first || sent.get(i - 1).isLinked())
                && sent.get(i).command().id().equals(LegIds.leg(head.id(), i - first + 1)); i++) {
                final Command leg = sent.get(i).command();
                batch.set(i, sent.get(i).with(leg.toBuilder().flags(leg.flags() | TransferFlags.HAS_REFERENCE).build()));
            }
        }
        return batch;
    }

    /** Between two chains or commands: a dry run goes on or is undone, and all else stays. */
    private void endUnit(final boolean wasDry, final boolean isNextDry) {
        if (wasDry && isNextDry) {
            return;
        }
        if (wasDry) {
            state.rollback(0);
            state.expire(timestamp);
        }
        state.commit();
    }

    private List<Result> applyDry(final List<Stamped> chain, final boolean open) {
        final List<Stamped> plain = chain.stream()
            .map(stamped -> stamped.with(stamped.command().toBuilder().flags(stamped.command().flags() & ~TransferFlags.DRY_RUN).build()))
            .toList();
        return applyOne(plain, open || last(chain).command().operation().isOfNodes()).stream().map(result -> {
            final ResultDetails real = result.details();
            return result
                .with(new ResultDetails(real.leg(), real.legs(), false, real.rule(), real.ruleVersion(), real.fees(), true, real.order()));
        }).toList();
    }

    private List<Result> applyOne(final List<Stamped> chain, final boolean open) {
        for (final Stamped stamped : chain) {
            requireNext(stamped);
        }
        final Command head = chain.get(0).command();
        if (head.operation() == Operation.ACT && head.id().lo() == ModelState.CLOSING_ACT) { // no hold expires before it either
            state.onAct(ModelState.CLOSING_ACT);
        }
        state.expire(chain.get(0).timestamp());
        mark = state.mark();
        return open ? applyOpenChain(chain) : chain.size() == 1 ? applyAlone(chain) : applyChain(chain);
    }

    private void requireNext(final Stamped stamped) {
        if (stamped.sequence() != sequence + 1 || stamped.timestamp() <= timestamp) {
            throw new IllegalArgumentException("not the next command after sequence " + sequence + ": " + stamped);
        }
        sequence = stamped.sequence();
        timestamp = stamped.timestamp();
    }

    /**
     * Continues behind commands that have no effect on the model.
     *
     * @param next the command that follows them
     */
    public void skipTo(final Stamped next) {
        sequence = next.sequence() - 1;
        timestamp = next.timestamp() - 1;
    }

    private List<Result> applyAlone(final List<Stamped> chain) {
        final Stamped stamped = chain.get(0);
        final Result result = applyInOrder(chain, 0);
        if (stamped.command().order() != null) {
            return List.of(result);
        }
        if (result.code() == ResultCode.OK || result.code().isTransient()) {
            rules.attempts().follow(stamped.command(), stamped);
        }
        if (result.code().isTransient()) {
            state.recordDecline(stamped, result, result.details().leg());
        }
        return List.of(result);
    }

    private Result applyInOrder(final List<Stamped> chain, final int index) {
        state.expire(chain.get(index).timestamp());
        return rules.evaluate(chain, index);
    }

    // Chains

    private List<Result> applyChain(final List<Stamped> chain) {
        final int evaluated = last(chain).isRead() ? chain.size() - 1 : chain.size();
        final Map<Integer, Result> seen = new LinkedHashMap<>();
        for (int i = 0; i < evaluated; i++) {
            final Result result = rules.seen(chain.get(i));
            if (result != null) {
                seen.put(i, result);
            }
        }
        final long same = seen.values().stream().filter(result -> result.code() == ResultCode.EXISTS).count();
        if (same == evaluated) {
            return replayWhole(chain, seen.values());
        }
        if (same > 0) {
            final int breaker = seen.keySet().stream()
                .filter(index -> seen.get(index).code() == ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT).findFirst()
                .orElse(seen.keySet().iterator().next());
            return broken(chain, breaker, seen.get(breaker), 0);
        }
        return applyInOrder(chain);
    }

    private List<Result> replayWhole(final List<Stamped> chain, final Collection<Result> seen) {
        final List<Result> results = new ArrayList<>(seen);
        for (final Stamped stamped : chain) {
            state.expire(stamped.timestamp());
        }
        if (last(chain).isRead()) {
            results.add(rules.evaluate(chain, chain.size() - 1));
        }
        return results;
    }

    private List<Result> applyInOrder(final List<Stamped> chain) {
        final List<Result> results = new ArrayList<>(chain.size());
        for (int i = 0; i < chain.size(); i++) {
            final Result result = applyInOrder(chain, i);
            if (breaks(chain.get(i), result)) {
                final boolean losesLegs = result.code() == ResultCode.EXISTS && chain.get(i).command().order() == null;
                return broken(chain, i, losesLegs ? result.with(ResultDetails.NONE) : result, chain.size());
            }
            results.add(result);
        }
        chain.forEach(stamped -> rules.attempts().follow(stamped.command(), last(chain)));
        return results;
    }

    private List<Result> applyOpenChain(final List<Stamped> chain) {
        final int last = chain.size() - 1;
        int breaker = last;
        Result reason = last(chain).decline(ResultCode.LINKED_EVENT_CHAIN_OPEN);
        for (int i = 0; i < last && breaker == last; i++) {
            final Result result = applyInOrder(chain, i);
            if (breaks(chain.get(i), result)) {
                breaker = i;
                reason = result.code() == ResultCode.EXISTS ? result.with(ResultDetails.NONE) : result;
            }
        }
        final List<Result> results = broken(chain, breaker, reason, last);
        results.set(last, last(chain).decline(ResultCode.LINKED_EVENT_CHAIN_OPEN));
        return results;
    }

    private static boolean breaks(final Stamped stamped, final Result result) {
        return !stamped.isRead() && result.code() != ResultCode.OK;
    }

    /** Ends a chain that has failed. Payments are looked for among a number of its commands, those that could be evaluated. */
    private List<Result> broken(final List<Stamped> chain, final int breaker, final Result reason, final int evaluated) {
        state.rollback(mark);
        int first = 0;
        while (first + legs(chain, first, evaluated) <= breaker) {
            first += legs(chain, first, evaluated);
        }
        final int legs = legs(chain, first, evaluated);
        recordDecline(chain.get(first), chain.get(breaker), legs == 1 ? reason.details().leg() : breaker - first + 1, reason);
        state.expire(last(chain).timestamp());
        final List<Result> results = new ArrayList<>(chain.size());
        for (final Stamped stamped : chain) {
            results.add(stamped.decline(ResultCode.LINKED_EVENT_FAILED));
        }
        final int leg = reason.details().leg();
        final boolean isUndone = reason.code() == ResultCode.EXISTS && reason.sequence() >= chain.get(0).sequence()
            && chain.get(breaker).command().order() == null;
        if (reason.code() == ResultCode.ID_ALREADY_FAILED && breaker == first && leg > 1 && leg <= legs) {
            final Stamped declined = chain.get(first + leg - 1);
            results.set(first + leg - 1, declined.alreadyFailed(firstTime(declined, reason)));
        } else {
            results.set(breaker,
                isUndone && state.rules() >= 3 ? chain.get(breaker).decline(ResultCode.EXISTS_WITH_DIFFERENT_FLAGS) : reason);
        }
        return results;
    }

    /** Number of commands from an index on that are one payment. */
    private int legs(final List<Stamped> chain, final int first, final int evaluated) {
        int legs = 0;
        while (state.rules() >= 3 && first + legs < evaluated && Payment.isLeg(chain.get(first + legs).command().operation())
            && chain.get(first + legs).command().id().equals(LegIds.leg(chain.get(first).command().id(), legs + 1))) {
            legs++;
        }
        return Math.max(1, legs);
    }

    private void recordDecline(final Stamped firstLeg, final Stamped breaker, final int leg, final Result result) {
        final boolean isLater = breaker.sequence() != firstLeg.sequence();
        if (breaker.command().order() != null || (!result.code().isTransient() && !(isLater && result.reason() != null))) {
            return;
        }
        rules.attempts().follow(firstLeg.command(), firstLeg);
        if (result.code().isTransient()) {
            rules.attempts().follow(breaker.command(), firstLeg);
        }
        state.recordDecline(firstLeg, result.code().isTransient() ? result : firstTime(breaker, result), leg);
        if (isLater && result.code().isTransient()) {
            state.recordDecline(breaker, result, 0);
        }
    }

    /** The decline that an {@code id_already_failed} repeats. */
    private static Result firstTime(final Stamped stamped, final Result again) {
        return stamped.decline(again.reason(), again.amount(), again.figures()).with(again.details());
    }

    private static Stamped last(final List<Stamped> chain) {
        return chain.get(chain.size() - 1);
    }

    // What can be seen from outside

    @Override
    public void rules(final RulesVersion first) {
        state.rules(first.number());
    }

    @Override
    public long digest() {
        return ModelDigest.of(state, sequence, timestamp);
    }

    @Override
    public long sequence() {
        return sequence;
    }

    @Override
    public long timestamp() {
        return timestamp;
    }

    @Override
    public int accounts() {
        return state.books().accounts().size();
    }

    @Override
    public int transfers() {
        return state.records().remembered().size();
    }

    @Override
    public int holds() {
        return state.records().live().size();
    }

    /** Throws an exception if the debits and credits of a ledger differ. Balances cannot be negative. */
    public void requireBooksBalanced() {
        final Map<Integer, BigInteger> pending = new LinkedHashMap<>();
        final Map<Integer, BigInteger> posted = new LinkedHashMap<>();
        for (final ModelAccount account : state.books().accounts()) {
            pending.merge(account.ledger(), difference(account.debitsPending(), account.creditsPending()), BigInteger::add);
            posted.merge(account.ledger(), difference(account.debitsPosted(), account.creditsPosted()), BigInteger::add);
        }
        pending.forEach(ModelLedger::requireZero);
        posted.forEach(ModelLedger::requireZero);
    }

    private static BigInteger difference(final long debits, final long credits) {
        return BigInteger.valueOf(debits).subtract(BigInteger.valueOf(credits));
    }

    private static void requireZero(final int ledger, final BigInteger difference) {
        if (difference.signum() != 0) {
            throw new AssertionError("ledger " + ledger + " is out of balance by " + difference);
        }
    }
}

package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.BalanceRecord;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.model.ModelLedger;
import io.suanpan.engine.model.Stamped;
import io.suanpan.engine.stream.OrderAudit;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.UnconfirmedAudit;
import io.suanpan.engine.wire.OrderFrames;
import java.util.ArrayList;
import java.util.List;

/** Ledger whose answers the model and the {@link OrderAudit} check. */
final class OrderOracle {
    private static final int MOST_FRAMES = 1_000;

    private final LedgerContext context;
    private final OrderAudit audit = new OrderAudit();
    private final UnconfirmedAudit unconfirmed = new UnconfirmedAudit();
    private final List<Posting> postings = new ArrayList<>();
    private final OrderRig rig;
    private final ModelLedger model;

    /** Creates a ledger with the accounts of an {@link OrderStream}. Only one that forgets nothing is audited. */
    OrderOracle(final LedgerContext context, final RulesVersion rules, final long seed) {
        this.context = context;
        rig = new OrderRig(context, posting -> {
            postings.add(posting);
            if (context.remembersAll()) {
                audit.onPosting(posting);
            }
        }, seed, MOST_FRAMES);
        model = new ModelLedger(context);
        rig.ledger().rules(rules);
        model.rules(rules);
        apply(OrderStream.opening());
        apply(List.of(Command.of(Operation.DAY_CUT).bookDate(1).build())); // for daily limits
    }

    /** Tables with a history, and only a few records that need no recall. */
    static LedgerContext withHistory() {
        final LedgerContext context = forgetting(1);
        MapHistory.configure(context, 48);
        return context;
    }

    static LedgerContext forgetting(final int records) {
        return new LedgerContext().accounts(16).groups(2).velocities(8).holds(200).pageRows(1 << 13).transfers(records);
    }

    Result apply(final OrderCall call) {
        return apply(List.of(call.build())).get(0);
    }

    List<Result> apply(final List<Command> batch) {
        final RulesVersion rules = rig.ledger().rules();
        audit.expect(rules);
        final List<Result> results = rig.apply(batch);
        if (context.remembersAll()) {
            audit.follow(batch, results, rules);
        }
        followUnconfirmed(batch, results);
        final FrameWindow frames = rig.frames();
        model.skipTo(new Stamped(batch.get(0), CommandFrame.timestamp(frames.buffer(), frames.offset(0)),
            CommandFrame.sequence(frames.buffer(), frames.offset(0))));
        final List<Result> expected = model.apply(frames);
        for (int i = 0; i < batch.size(); i++) {
            if (rig.isCutPage(i)) {
                final List<BalanceRecord> rows = results.get(i).page().balances();
                assertEquals(expected.get(i).page().balances().subList(0, rows.size()), rows, batch.get(i)::toString);
            } else {
                assertEquals(expected.get(i), results.get(i), batch.get(i)::toString);
            }
        }
        return results;
    }

    private void followUnconfirmed(final List<Command> batch, final List<Result> results) {
        for (int i = 0; i < batch.size(); i++) {
            if (batch.get(i).operation() == Operation.PAY_ORDER && (batch.get(i).flags() & OrderFrames.BY_CHANNEL) != 0) {
                unconfirmed.onFact(results.get(i).sequence());
            }
        }
        postings.forEach(unconfirmed::onPosting);
        postings.clear();
        unconfirmed.endCommand();
    }

    /** Lets all records leave the memory, so that the ledger cannot read one that it has not recalled. Works once. */
    void age() {
        OrderStream.declines().forEach(this::apply);
    }

    void requireSameState() {
        assertEquals(model.digest(), rig.ledger().digest(), "digest");
        model.requireBooksBalanced();
    }

    OrderRig rig() {
        return rig;
    }

    int cancelled() {
        return audit.cancelled();
    }
}

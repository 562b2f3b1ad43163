package io.suanpan.engine.ledger.answers;

import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.wire.Zeros;
import org.agrona.concurrent.UnsafeBuffer;

/** Adds the legs of a payment to a result, as rows. If there is no room for them, or the key may not see one, the result says so. */
public final class LegRows {
    private final Books books;
    private final ResultWriter writer;
    private final Recalls recalls;
    private final Confinement confinement;

    public LegRows(final Books books, final ResultWriter writer, final Recalls recalls, final Confinement confinement) {
        this.books = books;
        this.writer = writer;
        this.recalls = recalls;
        this.confinement = confinement;
    }

    /**
     * Adds the legs from the first one on, unless that is the only one and has no fee rule.
     *
     * @param walk       stands at the first leg
     * @param isRecalled whether the walk has only what was recalled for the batch
     */
    public void add(final LegWalk walk, final boolean isRecalled, final UnsafeBuffer results, final int result, final RowMemory rows) {
        final int rule = RecordRows.rule(walk.records().words, walk.at());
        if (!books.rules().has(RuleChange.LEGS_AND_FEES) || (rule == FeeRules.NONE && !walk.mayGoOn())) {
            return;
        }
        final int room = isRecalled && recalls.areLegsMissing() ? 0 : rows.free();
        final long first = rows.next();
        int count = 0;
        do {
            if (count == room || !(confinement.sees(walk.records(), walk.at()) || confinement.namesRule(rule))) {
                ResultFrame.mark(results, result, ResultFrame.LEGS_OMITTED);
                return;
            }
            final int row = rows.offset(first + count++);
            writer.row(rows.buffer(), row, walk.records(), walk.record());
            Zeros.put(rows.buffer(), row + ResultFrame.BYTES, RowMemory.ROW_BYTES - ResultFrame.BYTES);
        } while (walk.next());
        if (rule != FeeRules.NONE) {
            books.feeRules.name(rule, rows.buffer(), rows.offset(first) + ResultFrame.BYTES);
        } else if (count == 1) {
            return;
        }
        rows.take(count);
        ResultFrame.legs(results, result, count);
        ResultFrame.rowPosition(results, result, first);
    }
}

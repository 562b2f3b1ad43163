package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.Population;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.sbe.AccountResultEncoder;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.OrderResultEncoder;
import io.suanpan.engine.sbe.PostingResultEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/** Answers of another ledger, in the frames that an engine in this process would answer with. Reusable. One thread. */
public final class Answers {
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final PostingResultEncoder posting = new PostingResultEncoder();
    private final OrderResultEncoder order = new OrderResultEncoder();
    private final AccountResultEncoder account = new AccountResultEncoder();
    private final ResultBatch results = new ResultBatch();
    private UnsafeBuffer frames = new UnsafeBuffer(new byte[ResultFrame.BYTES]);
    private int count;

    /** Begins the answer to a batch with a number of commands. */
    public Answers begin(final int commands) {
        count = 0;
        if (frames.capacity() < commands * ResultFrame.BYTES) {
            frames = new UnsafeBuffer(new byte[commands * ResultFrame.BYTES]);
        }
        return this;
    }

    /** Adds the result of the next command, from a ledger that tells no figures of its order. */
    public void add(final ResultCode code) {
        posting.wrapAndApplyHeader(frames, next(), header).resultCode(code.number());
    }

    /** Adds the result of the next call, with the figures of its order. */
    public void add(final ResultCode code, final long reserved, final long captured, final long fee, final long refunded) {
        order.wrapAndApplyHeader(frames, next(), header).resultCode(code.number()).reserved(reserved).captured(captured).fee(fee)
            .refunded(refunded);
    }

    /** Adds the account that the next command reads. The caller sets its balances. */
    public AccountResultEncoder addAccount() {
        return account.wrapAndApplyHeader(frames, next(), header)
            .resultCode(ResultCode.OK.number());
    }

    /** Adds the account that the next command reads, from a database without versions and holds. */
    public AccountResultEncoder addAccount(final long id, final long debits, final long credits) {
        return addAccount().accountId(id).version(-1).ledger(Population.LEDGER).debitsPending(0).debitsPosted(debits).creditsPending(0)
            .creditsPosted(credits);
    }

    private int next() {
        return count++ * ResultFrame.BYTES;
    }

    /** The answer of an echo to a number of orders. */
    public ResultBatch allOk(final int orders) {
        begin(orders);
        for (int i = 0; i < orders; i++) {
            add(ResultCode.OK);
        }
        return results();
    }

    /** All results of the batch. Valid until the next answer begins. */
    public ResultBatch results() {
        results.frames().wrap(frames, count);
        return results;
    }
}

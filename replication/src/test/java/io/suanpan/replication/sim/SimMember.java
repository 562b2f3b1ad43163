package io.suanpan.replication.sim;

import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.replication.service.CommandApplier;
import io.suanpan.replication.service.MessageSender;
import io.suanpan.replication.service.Principal;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Simulated member: a real ledger with a real applier, and its progress in the log. */
final class SimMember {
    private final CommandApplier applier;
    private int applied;

    /** Creates a member with a history and little memory, or without a history. */
    SimMember(final boolean remembersAll) {
        final LedgerContext context = new LedgerContext().accounts(16).transfers(4_096).holds(16).pageRows(8_192);
        if (remembersAll) {
            MapHistory.configure(context, 64);
        }
        final Ledger ledger = new Ledger(context);
        if (remembersAll) {
            ledger.history(new MapHistory());
        }
        applier = new CommandApplier(ledger, (frames, sequence, digest, bookDate, position) -> {}, new LedgerProgress());
    }

    int applied() {
        return applied;
    }

    Ledger ledger() {
        return applier.ledger();
    }

    /** Applies the next entry, and passes its answers on. */
    void apply(final LogEntry entry, final Consumer<byte[]> answers) {
        applied++;
        final byte[] message = entry.message();
        applier.onMessage(new UnsafeBuffer(message), 0, message.length, entry.timeNs(), applied, new MessageSender() {
            @Override
            public long principal() {
                return Principal.ANYONE;
            }

            @Override
            public void onAnswer(final DirectBuffer buffer, final int offset, final int length) {
                final byte[] answer = new byte[length];
                buffer.getBytes(offset, answer);
                answers.accept(answer);
            }
        });
    }
}

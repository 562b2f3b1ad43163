package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import java.util.Map;
import java.util.UUID;

/** Dry run of a call on an order, between two reads of some accounts. The second stands in a dry chain, and so sees the call. */
final class CallTrial extends Request<Outcome> {
    private final OrderCommand dry;
    private final Map<Long, Long> losses;
    private final long[] accountIds;

    CallTrial(final OrderCommand dry, final Map<Long, Long> losses) {
        this.dry = dry;
        this.losses = losses;
        this.accountIds = losses.keySet().stream().mapToLong(Long::longValue).toArray();
    }

    @Override
    int commands() {
        return 2 * accountIds.length + 2;
    }

    @Override
    int references() {
        return dry.references();
    }

    @Override
    void write(final Message message) {
        Account.readAll(accountIds).write(message);
        dry.write(message);
        for (final long id : accountIds) {
            Account.readAll(id).write(message);
            message.addFlags(message.last(), Layout.LINKED);
        }
        Records.block(UUID.randomUUID()).dryRun().write(message);
    }

    @Override
    Outcome read(final Answer answer, final int first, final boolean wasLost) {
        final int call = first + accountIds.length;
        for (int i = 0; i < accountIds.length; i++) {
            final boolean isShown = answer.code(first + i) == Reason.OK.number() && Read.isFound(answer, call + 1 + i);
            losses.put(accountIds[i], isShown ? balance(answer, first + i) - balance(answer, call + 1 + i) : 0);
        }
        return dry.read(answer, call, false);
    }

    private static long balance(final Answer answer, final int index) {
        final Account account = new Account(answer.frame(index));
        return account.creditsPosted() - account.debitsPosted() - account.debitsPending();
    }
}

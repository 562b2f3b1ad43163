package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.sbe.TransferResultDecoder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** View that an embedding program has of its books. */
class ProgramViewTest {
    private final Suanpan engine = open();

    @AfterEach
    void close() {
        engine.close();
    }

    private static Suanpan open() {
        final Suanpan opened = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(100).holds(10)));
        opened.execute(LongStream.of(1, 2).mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()).toList());
        return opened;
    }

    @Test
    void shouldFindNoScopeAsUserData() {
        final Id128 id = engine.execute(OrderCall.pay("1001", 1, 2, 100).scope("a scope with all of its 32 bytes").build()).id();
        final CommandBatch batch = new CommandBatch(2);
        Command.of(Operation.LOOKUP_TRANSFER).id(id).build().encode(batch);
        Command.of(Operation.ACCOUNT_TRANSFERS).id(2).flags(PageFlags.CREDITS).rowLimit(10).build().encode(batch);
        final CompletableFuture<ResultBatch> answer = new CompletableFuture<>();
        engine.submit(batch, new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                answer.complete(results.copy());
            }

            @Override
            public void onUnknown(final Throwable cause) {
                answer.completeExceptionally(cause);
            }
        });

        for (final TransferResultDecoder row : List.of(answer.join().transfer(0), answer.join().rows(1).transfer(0))) {
            assertEquals(List.of(100L, 0L, 0L, 0L, 0L),
                List.of(row.amount(), row.referenceHi(), row.userData128Lo(), row.userData128Hi(), row.userData64()));
        }
    }

    @Test
    void shouldNoticeOtherBooks() {
        engine.expect(engine.seen());
        try (Suanpan other = open()) {
            assertTrue(assertThrows(IllegalStateException.class, () -> other.expect(engine.seen())).getMessage().contains("foreign"));
        }
        assertThrows(IllegalArgumentException.class, () -> engine.expect("yesterday"));
    }
}

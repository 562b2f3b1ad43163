package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ring.StubLog;
import io.suanpan.engine.ring.ThreadingMode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Orders from several threads at once. */
class SuanpanOrderTest {
    private static final int ORDERS = 200;
    private static final long[] PARTS = {3_333, 3_333, 3_334};

    @ParameterizedTest
    @EnumSource
    void shouldPayOnceAndGiveBackExactlyTheFeeWhoeverComesFirst(final ThreadingMode mode) throws InterruptedException {
        try (Suanpan suanpan = Suanpan.open(SuanpanTest.context(mode, new StubLog()))) {
            suanpan.execute(List.of(SuanpanTest.account(1), SuanpanTest.account(2), SuanpanTest.account(3)));
            suanpan.execute(Command.of(Operation.SET_RULE).rule("r").fees(List.of(Fee.to(3, 2).withRatePpm(3_800))).build());
            final List<Thread> threads = IntStream.range(0, PARTS.length).mapToObj(part -> new Thread(() -> refundAll(suanpan, part)))
                .toList();
            threads.forEach(Thread::start);
            for (final Thread thread : threads) {
                thread.join();
            }

            final Balances fees = suanpan.execute(Command.of(Operation.LOOKUP_ACCOUNT).id(3).build()).account().balances();
            assertEquals(38 * ORDERS, fees.creditsPosted());
            assertEquals(38 * ORDERS, fees.debitsPosted());
        }
    }

    private static void refundAll(final Suanpan suanpan, final int part) {
        for (int order = 0; order < ORDERS; order++) {
            final Command pay = Command.of(Operation.PAY).merchantReference("ORDER-" + order).rule("r")
                .debitAccountId(1).creditAccountId(2).amount(10_000).ledger(156).code(1).build();
            suanpan.execute(pay);
            suanpan.execute(Command.of(Operation.REFUND).merchantReference("BACK-" + order + "-" + part).reference(pay.id())
                .amount(PARTS[part]).flags(TransferFlags.PROPORTIONAL).build());
        }
    }
}

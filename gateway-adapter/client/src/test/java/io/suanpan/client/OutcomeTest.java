package io.suanpan.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import io.suanpan.engine.command.ResultCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Statuses and ids of outcomes. The clients for Python and Node.js follow the same table. */
class OutcomeTest {
    private final Map<String, Request<Outcome>> requests = Map.of("transfer", Command.transfer().id(1),
        "reverse", Command.reverse(DerivedIds.of(1)).id(2), "pay_order", OrderCommand.pay("1", 1, 2, 3),
        "refund_order", OrderCommand.refund("1", "R"), "cancel_order", OrderCommand.cancel("1"),
        "capture_order", OrderCommand.capture("1", "C"), "fail_capture", OrderCommand.failCapture("1", "C"),
        "reverse_order", OrderCommand.reverse("1", "V"), "release_order", OrderCommand.release("1", "F", 2));

    @Test
    void shouldReportADeclineOnlyIfItIsCertain() throws IOException {
        Files.readAllLines(Path.of("../../clients/outcomes.table")).stream().filter(line -> !line.startsWith("#")).forEach(line -> {
            final String[] row = line.split(" +", -1);
            assertEquals(List.of(row[2], row[3]), List.of(status(row[0], row[1], false), status(row[0], row[1], true)), line);
        });
    }

    @Test
    void shouldHaveTheIdThatWasSentWithoutAnAnswer() {
        final Command pay = Command.pay("standard").reference("TEA-1");
        final RequestCall<List<Outcome>> call = new RequestCall<>(
            new Batch().add(Payment.of(Command.transfer(), Command.transfer()).id(7)).add(pay), -1, 0, null);
        pay.reference("TEA-2");
        call.missing(true, "silence").run();
        assertEquals(List.of(DerivedIds.of(7), UUID.fromString("55d6a4b3-0daa-8049-b4e1-71afcc3bd491")),
            call.future.join().stream().map(Outcome::id).toList());
    }

    @Test
    void shouldGiveTheAdviceOfTheLedger() {
        Stream.of(ResultCode.values()).filter(code -> code.advice() != null).forEach(
            code -> assertEquals(code.text() + ": " + code.advice(), answered("pay_order", code.text(), false).join().text()));
    }

    @Test
    void shouldKeepOwnRulesAndTheChannelsNumberInAStoredCall() {
        final OrderCommand call = OrderCommand.pay("1", 3).payer(1, 3).payee(2, 3, "books").channel(1, "a,b");
        assertArrayEquals(call.encode(-1).bytes(1), OrderCommand.decode(call.withDefaults(null, null).encode()).encode(-1).bytes(1));
    }

    @Test
    void shouldRefuseANegativeTimeout() {
        assertThrows(IllegalArgumentException.class, () -> OrderCommand.pay("1", 1, 2, 3).authorize(-90));
        assertThrows(IllegalArgumentException.class, () -> OrderCommand.raise("1", "T", 3).timeout(-90));
        assertThrows(IllegalArgumentException.class, () -> Command.hold().timeoutS(-90));
    }

    private String status(final String operation, final String result, final boolean wasLost) {
        final CompletableFuture<Outcome> future = answered(operation, result, wasLost);
        return future.isCompletedExceptionally() ? "error" : future.join().status().name().toLowerCase(Locale.ROOT);
    }

    private CompletableFuture<Outcome> answered(final String operation, final String result, final boolean wasLost) {
        final ByteBuffer bytes = ByteBuffer.allocate(Message.HEADER_BYTES + Layout.RESULT_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(bytes.capacity()).putShort((short) (result.equals("bad_input") ? Answer.BAD_INPUT : Answer.RESULTS))
            .putShort((short) 1);
        if (!result.equals("bad_input")) {
            bytes.putShort(Message.HEADER_BYTES + Layout.RESULT_CODE, (short) Reason.valueOf(result.toUpperCase(Locale.ROOT)).number());
        }
        final RequestCall<Outcome> call = new RequestCall<>(requests.get(operation), -1, 0, null);
        call.answered(new Answer().wrap(bytes, 0, bytes.capacity()), wasLost).run();
        return call.future;
    }
}

package io.suanpan.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.client.link.Call;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client refuses what it cannot send exactly, and keeps its deadlines. No node is needed for that. */
class ExactnessTest {
    @ParameterizedTest
    @ValueSource(ints = {0xD800, 0xDFFF, 0, '\n', 0x7F})
    void shouldRefuseATextThatWouldArriveAsAnother(final int character) {
        final String text = "ORDER-" + (char) character;
        assertThrows(IllegalArgumentException.class, () -> Command.transfer().reference(text));
        assertThrows(IllegalArgumentException.class, () -> Payment.of(Command.transfer()).reference(text));
        assertThrows(IllegalArgumentException.class, () -> Transfer.search(text));
        assertThrows(IllegalArgumentException.class, () -> Command.pay(text));
        assertThrows(IllegalArgumentException.class, () -> Rule.read(text, 0));
        assertThrows(IllegalArgumentException.class, () -> Subject.account(1).setOwner(text));
        assertThrows(IllegalArgumentException.class, () -> OrderCommand.cancel(text));
        assertThrows(IllegalArgumentException.class, () -> OrderCommand.refund("1", text));
        assertThrows(IllegalArgumentException.class, () -> OrderCommand.cancel("1").scope(text));
    }

    /** Each text has 32 bytes, which is the most for a scope. */
    @ParameterizedTest
    @ValueSource(strings = {"0123456789 abcdefghijklmnopqrst~", "shop-茶馆茶馆茶馆茶馆茶", "éééééééééééééé😀"})
    void shouldSendTheTextsOfAnOrderInUtf8(final String text) {
        final ByteBuffer sent = ByteBuffer.wrap(OrderCommand.refund(text, text + 1).scope(text).encode(-1).bytes(1));
        final int number = Message.HEADER_BYTES + Layout.COMMAND_BYTES + Layout.REFERENCE_TEXT;
        assertEquals(text, Layout.text(sent, Message.HEADER_BYTES + Layout.CALL_SCOPE, Layout.SCOPE_BYTES + 1));
        assertEquals(text, Layout.text(sent, number, Layout.REFERENCE_BYTES));
        assertEquals(text + 1, Layout.text(sent, number + Layout.COMMAND_BYTES, Layout.REFERENCE_BYTES));
        assertThrows(IllegalArgumentException.class, () -> OrderCommand.cancel("1").scope(text + 1));
    }

    @Test
    void shouldRefuseAMemberThatWouldBeLostOrMeanAnother() {
        assertThrows(IllegalArgumentException.class, () -> Command.capture(new UUID(1, 2)).timeoutS(5));
        assertThrows(IllegalArgumentException.class, () -> Subject.ledger(1).setName("name").userData64(5));
        assertThrows(IllegalArgumentException.class, () -> Payment.of(Command.transfer().attempt(2)));
        assertThrows(IllegalArgumentException.class, () -> Command.setRule("r", Fee.to(1, 2).shareOf(1)));
        assertThrows(IllegalArgumentException.class, () -> Command.setRule("r", Fee.to(1, 2), Fee.from(5)));
        assertEquals("fee: is not a field of pay_order",
            assertThrows(IllegalArgumentException.class, () -> OrderCommand.pay("1", 1, 2, 3).fee(4, 5)).getMessage());
        final Command leg = Command.transfer();
        final Payment payment = Payment.of(leg).id(1);
        leg.reference("ORDER-1");
        assertThrows(IllegalArgumentException.class, () -> payment.encode(-1));
    }

    @Test
    void shouldSendABatchAsItIsWhenItIsSent() {
        final Command payment = Command.transfer();
        final Batch batch = new Batch().add(payment);
        payment.reference("ORDER-1");
        final Call<?> call = new RequestCall<>(batch, -1, 0, null);
        batch.add(payment);
        call.unanswered("closed");
        assertEquals(Message.HEADER_BYTES + 2 * Layout.COMMAND_BYTES, call.message.length());
        assertEquals("[NOT_APPLIED (closed)]", call.future.join().toString());
    }

    @Test
    void shouldEndACallAtItsDeadlineWhileTheNameServerIsSilent() {
        final CompletableFuture<InetSocketAddress> lookup = new CompletableFuture<>();
        try (SuanpanClient client = SuanpanClient.at("node.invalid:8721").connect((host, port) -> lookup.join())) {
            assertEquals(Outcome.Status.NOT_APPLIED, client.within(Duration.ofMillis(100)).execute(Command.transfer().id(1)).status());
        } finally {
            lookup.complete(InetSocketAddress.createUnresolved("node.invalid", 8721));
        }
    }
}

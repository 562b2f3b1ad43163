package io.suanpan.replication.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.suanpan.access.Role;
import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.replication.wire.EgressMessage;
import io.suanpan.replication.wire.IngressMessage;
import io.suanpan.replication.wire.MessageRefusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs of format 3 hold findings. They change no answer and no journal, even if they are wrong. */
class FindingsTest {
    private static final long PENNILESS = 4;
    private static final int ORDERS = 300;

    private HistoryMember member = new HistoryMember(100, 0);
    private long messages;

    private static Command open(final long id) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1)
            .flags(id == PENNILESS ? AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS : 0).build();
    }

    private static CommandBuilder payment(final Operation operation) {
        return Command.of(operation).debitAccountId(1).creditAccountId(2).amount(500).ledger(156).code(1);
    }

    private static Command pay(final String number) {
        return payment(Operation.PAY).rule("r").merchantReference(number).build();
    }

    private UnsafeBuffer message(final List<Command> commands) {
        return Messages.of(++messages, List.of(commands));
    }

    private UnsafeBuffer found(final UnsafeBuffer plain) {
        return Messages.found(plain, member.ledger.lineage());
    }

    private static List<UnsafeBuffer> send(final HistoryMember target, final UnsafeBuffer message, final long principal) {
        final Hearing hearing = new Hearing(principal);
        final long number = new IngressMessage().wrap(message, 0, message.capacity()).correlationId();
        target.applier.onMessage(message, 0, message.capacity(), number * 1_000_000_000L, number, hearing);
        return hearing.take();
    }

    private static EgressMessage last(final List<UnsafeBuffer> answers) {
        final UnsafeBuffer answer = answers.get(answers.size() - 1);
        return new EgressMessage().wrap(answer, 0, answer.capacity());
    }

    private ResultCode firstCode(final UnsafeBuffer message, final long principal) {
        final List<UnsafeBuffer> answers = send(member, message, principal);
        return ResultCode.ofNumber(ResultFrame.resultCode(answers.get(answers.size() - 1), last(answers).framesOffset()));
    }

    /** Opens the books, with findings in use. Afterwards the histories have all records. */
    private void begin(final HistoryMember... members) {
        final Command rule = Command.of(Operation.SET_RULE).rule("r").fees(List.of(Fee.to(3, 2).withFixed(1), Fee.to(3, 3).withFixed(2)))
            .build();
        final UnsafeBuffer books = message(List.of(open(1), open(2), open(3), open(PENNILESS), rule));
        final UnsafeBuffer orders = message(IntStream.range(0, ORDERS).mapToObj(number -> pay("first-" + number)).toList());
        final UnsafeBuffer first = message(List.of(pay("first")));
        for (final HistoryMember each : members) {
            send(each, books, Principal.ANYONE);
            send(each, orders, Principal.ANYONE);
        }
        final UnsafeBuffer withFindings = found(first);
        for (final HistoryMember each : members) {
            send(each, each.equals(member) ? withFindings : Messages.packed(first), Principal.ANYONE);
            each.history.fsync();
        }
    }

    /** The histories of the members differ in what they have written, and in what their filters pass. */
    @ParameterizedTest
    @CsvSource({"100", "33000", "37200"})
    void shouldAnswerAndJournalAsWithoutFindings(final int inMemory) {
        final Random random = new Random(Seeds.next(FindingsTest.class));
        member = new HistoryMember(inMemory, 0);
        final HistoryMember without = new HistoryMember(inMemory, 0);
        final HistoryMember unfiltered = new HistoryMember(inMemory, 0);
        begin(member, without, unfiltered);
        unfiltered.history.dropFilter();
        for (int step = 0; step < 1_500; step++) {
            final UnsafeBuffer plain = Messages.of(++messages, batches(random, step));
            final List<UnsafeBuffer> expected = send(without, Messages.packed(plain), Principal.ANYONE);
            assertNull(last(expected).refusal());
            assertEquals(expected, send(member, found(plain), Principal.ANYONE));
            assertEquals(expected, send(unfiltered, found(plain), Principal.ANYONE));
            if (random.nextInt(10) == 0) {
                member.history.fsync();
            }
        }

        for (final HistoryMember each : List.of(member, unfiltered)) {
            assertArrayEquals(without.journal.toArray(), each.journal.toArray());
            assertEquals(without.ledger.digest(), each.ledger.digest());
        }
        assertEquals(member.ledger.digest(), member.replayed().digest());
    }

    /** Numbers come again soon, or after they have left the memory. */
    private static List<List<Command>> batches(final Random random, final int step) {
        final List<List<Command>> batches = new ArrayList<>();
        for (int batch = random.nextInt(3); batch >= 0; batch--) {
            final List<Command> commands = new ArrayList<>();
            if (random.nextInt(100) == 0) { // so many that the batch is applied in its place
                final String many = "many-" + step + "-" + batch + "-";
                IntStream.range(0, 64).forEach(i -> commands.add(payment(Operation.TRANSFER).merchantReference(many + i).build()));
            }
            for (int i = random.nextInt(3); i >= 0; i--) {
                commands.addAll(order(random, "N-" + (2 * step - random.nextInt(random.nextInt(10) == 0 ? 400 : 12))));
            }
            batches.add(commands);
        }
        return batches;
    }

    private static List<Command> order(final Random random, final String number) {
        final Id128 anyForm = ReferenceIds.id(random.nextBoolean() ? "transfer" : "entry", number, 1 + random.nextInt(2));
        final CommandBuilder transfer = payment(Operation.TRANSFER);
        return switch (random.nextInt(16)) {
            case 0 -> List.of(transfer.merchantReference(number).build());
            case 1 -> List.of(transfer.id(anyForm).build());
            case 2 -> List.of(transfer.id(anyForm).merchantReference("other-" + number).build());
            case 3 -> List.of(Command.of(Operation.REVERSE).reference(anyForm).merchantReference(number).build());
            case 4 -> List.of(Command.of(Operation.REFUND).reference(anyForm).amount(1).merchantReference(number).build());
            case 5 -> List.of(pay(number).toBuilder().debitAccountId(PENNILESS).build());
            case 6 -> List.of(payment(Operation.PAY).rule("r").merchantReference(number).attempt(2).build());
            case 7 -> Payment.of(number, 1, transfer.build(), transfer.debitAccountId(random.nextBoolean() ? 3 : PENNILESS).build())
                .commands();
            case 8 -> List.of(transfer.id(anyForm).flags(TransferFlags.LINKED).build(),
                pay("linked-" + number).toBuilder().debitAccountId(random.nextBoolean() ? 1 : PENNILESS).build());
            case 9 -> List.of(pay("linked-" + number).toBuilder().flags(TransferFlags.LINKED).build(), transfer.id(anyForm).build());
            case 10 -> List.of(Command.of(Operation.LOOKUP_TRANSFER).id(anyForm).build());
            case 11 -> List.of(payment(Operation.HOLD).timeoutS(2).merchantReference(number).build());
            default -> List.of(pay(number));
        };
    }

    @Test
    void shouldNotPayANumberAgainThatAFindingCallsNew() {
        begin(member);
        send(member, message(List.of(payment(Operation.TRANSFER).merchantReference("A").build())), Principal.ANYONE);

        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_FLAGS, firstCode(found(message(List.of(pay("A")))), Principal.of(0, Role.OPERATE)));
    }

    @Test
    void shouldRefuseEveryOtherNumberOfFindings() {
        begin(member);
        final UnsafeBuffer message = found(message(List.of(pay("A"), pay("B"))));
        final UnsafeBuffer packed = Messages.packed(message(List.of(pay("A"), pay("B"))));
        final int entries = member.journal.size();

        for (final int count : new int[] {Integer.MIN_VALUE, -1, 0, 1, 3, 4, Integer.MAX_VALUE}) {
            message.putInt(20, count);
            assertEquals(MessageRefusal.MALFORMED, last(send(member, message, Principal.ANYONE)).refusal());
        }
        final UnsafeBuffer oneFinding = new UnsafeBuffer(packed.byteArray(), 0, packed.capacity() + Integer.BYTES + 2 * Long.BYTES);
        oneFinding.putInt(20, 1);

        assertEquals(MessageRefusal.MALFORMED, last(send(member, oneFinding, Principal.ANYONE)).refusal());
        assertEquals(entries, member.journal.size());
    }
}

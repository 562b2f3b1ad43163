package io.suanpan.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.suanpan.client.Command.Side;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import io.suanpan.engine.check.FrameCheck;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Flag;
import io.suanpan.engine.command.NameFrames;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RuleNames;
import io.suanpan.engine.wire.Extension;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The client can send every operation of users, with every field and flag. */
class CompletenessTest {
    private static final List<Operation> OPERATIONS = Stream.of(Operation.values()).filter(operation -> !operation.isOfNodes()).toList();
    private static final UUID ID = new UUID(1, 2);
    private static final LocalDate DATE = LocalDate.of(2026, 11, 11);

    /** All that a client must offer, each as the name of an operation and that of a field or flag. */
    private static Set<String> needed() {
        final Set<String> needed = new TreeSet<>();
        for (final Operation operation : OPERATIONS) {
            Fields.of(operation).list().forEach(field -> needed.add(operation.text() + ' ' + field.text()));
            Stream.of(Flag.values()).filter(flag -> flag.bit(operation) != 0 && flag != Flag.LINKED && flag != Flag.HISTORY)
                .forEach(flag -> needed.add(operation.text() + ' ' + flag.text()));
        }
        OPERATIONS.stream().filter(Operation::isRead).forEach(read -> needed.remove(read.text() + " dry_run")); // it has no effect
        needed.remove("transfer timeout_s"); // the ledger declines every value
        return needed;
    }

    private static Command order(final Command command) {
        return command.reference("ORDER-1").attempt(17).userData128(ID).userData64(3).userData32(4);
    }

    private static OrderCommand step(final OrderCommand step) {
        return step.attempt(2).amount(3).payer(4).payee(5).metadata(Map.of("k", "v")).channel(4, "c");
    }

    private static Command posting(final Command command) {
        return order(command).debitAccountId(5).creditAccountId(6).amount(7).ledger(8).code(9);
    }

    private static Command confirmation(final Command command) {
        return command.id(ID).userData128(ID).userData64(3).userData32(4).debitAccountId(5).creditAccountId(6).amount(7).ledger(8).code(9);
    }

    private static io.suanpan.client.Flag[] flags(final int template) {
        return Stream.of(io.suanpan.client.Flag.values()).filter(flag -> flag.template == template).toArray(io.suanpan.client.Flag[]::new);
    }

    private static List<Request<?>> fullRequests() {
        final List<Subject> subjects = List.of(Subject.account(1), Subject.ledger(2), Subject.accountCode(3), Subject.transferCode(4));
        final List<Request<?>> requests = new ArrayList<>();
        subjects.forEach(subject -> requests.addAll(List.of(subject.setName("name"), subject.readName())));
        requests.addAll(List.of(
            posting(Command.pay("r")).flags(io.suanpan.client.Flag.BALANCING_DEBIT, io.suanpan.client.Flag.BALANCING_CREDIT),
            Command.capture(ID).id(1).whole(), Command.release(ID).id(1).whole(), Command.capture(ID).id(1).rule("r"),
            Command.refund(ID).id(1).proportionalFees(), Command.setRule("r", Fee.to(1, 2)), Rule.read("r", 1),
            Subject.account(1).setOwner("owner"), Command.dayCut(DATE).flags(flags(Layout.OF_BOOK)),
            Command.openAccount(1).ledger(2).code(3).creditLimit(4).userData128(ID).userData64(5).userData32(6)
                .flags(flags(Layout.OF_ACCOUNT)),
            posting(Command.transfer()).flags(flags(Layout.OF_TRANSFER)),
            posting(Command.hold()).flags(flags(Layout.OF_TRANSFER)).timeoutS(1).overcaptureBps(2),
            posting(Command.capture(ID)).notFinal(), posting(Command.release(ID)), posting(Command.increment(ID)),
            order(Command.refund(ID)).amount(1), order(Command.reverse(ID)),
            confirmation(Command.confirm()), confirmation(Command.unconfirm()),
            Command.setLimit(1, 2), Command.freeze(1, Side.DEBIT), Command.unfreeze(1, Side.BOTH), Command.setVelocity(1, 2, 3),
            Command.dayCut(DATE), Account.read(1), Transfer.read(ID), Statement.of(1).fromNs(2).toNs(3).limit(4).newestFirst(),
            Balances.at(1, DATE), TrialBalance.at(DATE)));
        Stream.of(OrderCommand.pay("1", 1, 2, 3).attempt(2).rule("r").code(4).authorize(5).metadata(Map.of("k", "v")),
            OrderCommand.pay("1", 3).payer(1, 3).payee(2, 3, "r").channel(1, "c"), step(OrderCommand.capture("1", "2")).notFinal(),
            OrderCommand.pay("1", 1, 2, 3).byChannel().includesFees(false), OrderCommand.capture("1", "2").byChannel(),
            OrderCommand.capture("1", "2").amount(3).byChannel().includesFees(),
            step(OrderCommand.refund("1", "2")).keepFees().amount(3).byChannel().includesFees(),
            OrderCommand.cancel("1").amount(1).attempt(2),
            OrderCommand.refund("1", "2").amount(3).payee(4, 3), OrderCommand.cancel("1").amount(1).channel(4, "c"),
            step(OrderCommand.raise("1", "2", 3)).timeout(4),
            step(OrderCommand.dispute("1", "2")).fee(4, 5).despiteRefunds(), OrderCommand.fail("1").attempt(2).metadata(Map.of("k", "v")),
            OrderCommand.failRefund("1", "2").attempt(2).metadata(Map.of("k", "v")),
            OrderCommand.failCapture("1", "2").attempt(2).metadata(Map.of("k", "v")),
            OrderCommand.failCancellation("1").attempt(2).metadata(Map.of("k", "v")),
            OrderCommand.reverseAuthorization("1", "2").attempt(2).amount(3).includesFees(false).payer(4).payee(5)
                .metadata(Map.of("k", "v")).channel(4, "c"),
            OrderCommand.release("1", "2", 3).metadata(Map.of("k", "v")).channel(4, "c"),
            OrderCommand.refund("1", "2").amount(3).includesFees(false), OrderCommand.reverse("1", "2").includesFees(false),
            OrderCommand.winDispute("1", "2").amount(3).returnFee().round(2).metadata(Map.of("k", "v")))
            .forEach(call -> requests.add(call.scope("s").dryRun()));
        requests.add(OrderRecord.read("s", "1"));
        requests.add(OrderName.find(1, "c"));
        requests.add(OrderName.findPostings(1, List.of("c")));
        return requests;
    }

    @Test
    void shouldSendEverythingFromJava() {
        final Set<String> lacking = needed();
        for (final Request<?> request : fullRequests()) {
            final byte[] bytes = (request instanceof Command command ? command.dryRun() : request).encode(-1).bytes(1);
            final UnsafeBuffer frame = new UnsafeBuffer(bytes, Message.HEADER_BYTES, bytes.length - Message.HEADER_BYTES);
            final Operation operation = Operation.ofNumber(CommandFrame.operation(frame, 0));
            assertNull(FrameCheck.fault(frame, 0, CommandFrame.BYTES), operation.text());
            Fields.of(operation).list().stream().filter(field -> isSent(field, frame))
                .forEach(field -> lacking.remove(operation.text() + ' ' + field.text()));
            Stream.of(Flag.values()).filter(flag -> (CommandFrame.flags(frame, 0) & flag.bit(operation)) != 0)
                .forEach(flag -> lacking.remove(operation.text() + ' ' + flag.text()));
        }
        lacking.removeIf(name -> name.startsWith("account_balances ")); // its frames and rows are those of account_transfers
        assertEquals(Set.of(), lacking);
    }

    private static boolean has(final Extension extension, final UnsafeBuffer frames) {
        return IntStream.range(0, frames.capacity() / CommandFrame.BYTES).anyMatch(i -> extension.isAt(frames, i * CommandFrame.BYTES));
    }

    private static boolean isSent(final Field field, final UnsafeBuffer frames) {
        return switch (field) {
            case ATTEMPT, NEXT -> true; // an attempt shows only in the id, and the next page is a request of its own
            case RULE -> !RuleNames.read(frames, 0).isEmpty();
            case NAME, OWNER -> NameFrames.sets(field, frames, 0);
            case FEES, PREVIOUS_DETAIL ->
                frames.capacity() > CommandFrame.BYTES && !Extension.REFERENCE.isAt(frames, frames.capacity() - CommandFrame.BYTES);
            case NUMBER -> has(Extension.ORDER_NUMBER, frames);
            case ORDER_NUMBER -> has(Extension.STEP_NUMBER, frames);
            case CHANNEL_NUMBER -> has(Extension.CHANNEL_NUMBER, frames);
            case METADATA -> has(Extension.METADATA, frames);
            default -> field.lo(frames, 0) != 0;
        };
    }
}

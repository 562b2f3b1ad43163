package io.suanpan.iso8583;

import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.testkit.TestLedger;
import java.util.UUID;

/** Commands that the adapter of release 0.7.0 sends for one payment, whose five values are the reference. */
record ReleasedCommands(String reference, long card, long merchant) {
    UUID id() {
        return DerivedIds.of("iso8583", reference, 1);
    }

    Command authorisation(final long amount) {
        return payment(Command.hold().code(5).timeoutS(604_800), amount);
    }

    Command purchase(final long amount) {
        return payment(Command.transfer().code(1), amount);
    }

    Command completion(final ReleasedCommands authorisation, final long amount) {
        return payment(Command.capture(authorisation.id()), amount);
    }

    Command reversal() {
        return Command.reverse(id()).id(DerivedIds.of("iso8583 reversal", reference, 1)).reference(reference);
    }

    /** Follows a reversal that the ledger has declined. */
    Command secondReversal() {
        return Command.reverse(id()).id(UUID.randomUUID()).reference(reference);
    }

    Command partialReversal(final long returned) {
        return Command.refund(id()).id(DerivedIds.of("iso8583 partial reversal", reference, 1)).reference(reference).amount(returned);
    }

    private Command payment(final Command command, final long amount) {
        return command.id(id()).reference(reference).amount(amount).ledger(TestLedger.CURRENCY).debitAccountId(card)
            .creditAccountId(merchant);
    }
}

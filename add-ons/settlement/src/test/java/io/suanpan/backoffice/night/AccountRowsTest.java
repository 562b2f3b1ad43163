package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.backoffice.settle.ForgetfulLedger;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.Command;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Rows of a channel whose earlier postings the node has forgotten. */
class AccountRowsTest {
    private static final LocalDate DAY = LocalDate.of(2020, 1, 6);

    @Test
    void shouldReadADateUnlessItsOwnRowsAreForgotten() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(1_000_000)) {
            final Books books = new Books(ledger.client);
            final AccountRows rows = new AccountRows(books, 3);
            final List<Long> amounts = new ArrayList<>();
            books.require("the season", List.of(Command.openAccount(3).ledger(156).code(1), Command.dayCut(DAY.minusDays(2)),
                Command.dayCut(DAY.minusDays(1)), sale(5), Command.dayCut(DAY)));
            ledger.forgetBefore(ledger.otherBusiness());
            rows.read(DAY, DAY, row -> amounts.add(row.amount()));
            books.require("a sale", List.of(sale(7)));
            rows.read(DAY, DAY, row -> amounts.add(row.amount()));
            assertEquals(List.of(7L), amounts);
            assertThrows(IOException.class, () -> rows.read(DAY.minusDays(1), DAY, row -> {}));
        }
    }

    private static Command sale(final long amount) {
        return Command.transfer().id(new UUID(1, amount)).debitAccountId(3).creditAccountId(2).amount(amount).ledger(156).code(1);
    }
}

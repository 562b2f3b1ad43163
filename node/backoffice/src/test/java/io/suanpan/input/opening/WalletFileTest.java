package io.suanpan.input.opening;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Flag;
import io.suanpan.client.Subject;
import io.suanpan.client.WalletImport;
import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.BadInputException;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalletFileTest {
    private static final WalletFile PLAIN = WalletFile.plain(TestLedger.CURRENCY, 2004);

    private final TestLedger ledger = TestLedger.open();
    private final List<String> faults = new ArrayList<>();
    @TempDir
    private Path directory;
    /** Null = the sum of the rows that were read. */
    private Long total;

    @AfterEach
    void closeLedger() {
        ledger.close();
    }

    @Test
    void shouldReadEveryColumnAsPeopleSaveIt() throws IOException {
        final List<String> ignored = run(new WalletFile(156, 2004, Charset.forName("GBK"), AmountForm.COMMA, 2, false),
            """
                Wallets of today

                Balance;Account ID;frozen;frozen_account_id;owner;name;code;flags;credit_limit;ledger;currency;user_data_128;user_data_64;user_data_32;city
                1.234,50;="123456789012345678";10;;张三;=1+1;2002;debit_frozen|credit_frozen;5;156;cny;18446744073709551617;18446744073709551615;7;x
                ;;;;;;;;;;;;;;
                1;12.0;2;13;bob;;;unguarded;;;;00000000-0000-0001-0000-000000000002;;;y
                """);
        assertEquals(List.of(), faults);
        assertEquals(List.of("city"), ignored);
        final Account first = account(123_456_789_012_345_678L);
        assertEquals(List.of(124_450L, 1_000L, 500L, 2002, true, true, new UUID(1, 1), -1L, 7),
            List.of(first.creditsPosted(), first.debitsPending(), first.creditLimit(), first.code(), first.has(Flag.DEBIT_FROZEN),
                first.has(Flag.CREDIT_FROZEN), first.userData128(), first.userData64(), first.userData32()));
        assertEquals("张三", ledger.client().execute(Subject.account(first.id()).readOwner()));
        assertEquals("=1+1", ledger.client().execute(Subject.account(first.id()).readName()));
        ledger.assertBalance(12, 100);
        ledger.assertAvailable(13, 200);
        assertTrue(account(12).available().isEmpty());
        assertEquals(new UUID(1, 2), account(13).userData128());
    }

    @Test
    void shouldListEveryFaultyLine() throws IOException {
        run(PLAIN, """
            account_id,balance,currency,flags
            10,5,,
            1.23E+17,5,,
            11,-5,,
            12,100.00,,
            13,"1,234",,
            14,,,
            15,5,USD,
            16,5,,closed
            17,5
            9223372036854775808,5,,
            Others,45,,
            18,1.2E+07,,
            010,5,,
            """);
        assertFaults("3: account_id: has lost its digits", "4: balance: must not be negative", "5: balance: must be in minor units",
            "6: balance: must be a plain decimal number", "7: balance: must have an amount", "8: currency: must be that of --ledger 156",
            "9: flags: can have", "10: must have 4 columns", "11: account_id: must be a whole number", "12: account_id: must be a whole",
            "13: balance: has lost its digits", "14: account 10 is also in row 2");
    }

    @Test
    void shouldRefuseAFileThatWouldBeMisread() throws IOException {
        final String rounded = "account_id,balance\n10,5\n123456789012345000,5\n";
        run(PLAIN, rounded);
        assertFaults("0: all ids with more than 15 digits");
        total = 11L;
        run(new WalletFile(156, 2004, StandardCharsets.UTF_8, AmountForm.PLAIN, null, true), rounded);
        assertFaults("0: the amounts add up to 10 minor units, but the stated total is 11");
        total = null;
        run(PLAIN, "account_id,balance\n10,5\nSubtotal,5\n11,5\n合计,11\n");
        assertFaults("5: balance: the rows above 合计 add up to 10");
        assertRefused("account_id,balance,freeze_price\n10,5,1\n", "line 1: the column 'freeze_price' would be ignored");
        assertRefused("account_id,balance\n10,5\n11,\"5\n12,5\n", "line 3: a quote is opened");
        assertRefused("account_id,balance\n", "has no wallets");
    }

    /** In all but the first file, the amounts still add up after a cut in the last cell. */
    @Test
    void shouldBookNothingOfAFileThatIsCutAnywhere() throws IOException {
        total = 1_505L;
        for (final String whole : List.of("account_id,balance,frozen\n10,5,0\n11,0,0\n12,1000,500", "balance,account_id\n5,10\n1500,1234",
            "account_id,balance,credit_limit\n10,5,0\n11,1500,900", "account_id,balance,flags\n10,5,\n11,1500,debit_frozen")) {
            for (int end = whole.indexOf('\n') + 2; end < whole.length(); end++) {
                run(PLAIN, whole.substring(0, end));
                assertFalse(faults.isEmpty(), whole.substring(0, end));
                assertNull(account(10));
                faults.clear();
            }
        }
        run(PLAIN, "account_id,balance\n10,5\n11,1500");
        run(PLAIN, "account_id,balance,city\n10,5,\n11,1500,Wuhan");
        assertEquals(List.of(), faults);
        ledger.assertBalance(11, 1_500);
    }

    private List<String> run(final WalletFile form, final String text) throws IOException {
        try (WalletImport wallets = new WalletImport(ledger.client(), form.ledger(), TestLedger.BANK,
            (row, fault) -> faults.add(row + ": " + fault))) {
            final List<String> ignored = form.read(Files.writeString(directory.resolve("wallets.csv"), text, form.charset()), wallets,
                (rows, bytes, all) -> {});
            wallets.expectTotal(total == null ? wallets.total() : total).run();
            return ignored;
        }
    }

    private Account account(final long id) {
        return ledger.client().execute(Account.read(id));
    }

    private void assertRefused(final String text, final String words) {
        final String message = assertThrows(BadInputException.class, () -> run(PLAIN, text)).getMessage();
        assertTrue(message.contains(words), message);
        assertFaults();
    }

    private void assertFaults(final String... beginnings) {
        assertEquals(beginnings.length, faults.size(), faults::toString);
        for (int i = 0; i < beginnings.length; i++) {
            assertTrue(faults.get(i).startsWith(beginnings[i]), faults.get(i));
        }
        assertNull(account(10));
        faults.clear();
    }
}

package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.backoffice.settle.confirm.Confirmer;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.NoteAccount;
import io.suanpan.client.Account;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.Flag;
import io.suanpan.client.OrderCommand;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Money that a command or chain passes on waits for all that it can have come from. A transfer is its payer, its payee and its amount. The
 * merchants are A, B and C. The payers are P, whose bills are read; L, a channel whose bills are late; and W, a wallet.
 */
class ChainsTest {
    private static final long LATE = 11_001;
    private static final List<Long> MERCHANTS = List.of(12_001L, 22_001L, 32_001L);
    private static final Map<Character, Long> PAYERS = Map.of('P', Shop.CHANNEL, 'L', LATE, 'W', Shop.WALLET);
    private static final String PLAN = Shop.SETTLES + """
        channels.pay { key = user_data_128, codes = [1] }
        channels.late { account = 11001, ledger = 156, format = csv, map = map.conf, bill = "late-{date}.csv" }
        """;

    private Shop shop;
    private int sales;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, PLAN);
        shop.account(LATE);
        MERCHANTS.forEach(account -> shop.account(account, Flag.NEEDS_CONFIRMATION));
        shop.merchants(MERCHANTS.stream().map(account -> account + ",Shop," + account + ",default,").toArray(String[]::new));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /** Each merchant has 5000 of other money, which shows what is withheld beyond the chain's. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # chain                   | bill                  | paid
        PA1000 AB900              | S1,1000               | 100 900 0
        PA1000 AB900              | S1,1000,no            | 0 0 0
        PA1000 AB900              |                       | 0 0 0
        PA1000 AB900              | S1,500                | 50 450 0
        PA1000 AB900 BC400        | S1,1000,no            | 0 0 0
        WA10 PA1000 AB900         | S1,1000,no            | 10 0 0
        PA1000 WA10 AB900         | S1,1000,no            | 0 0 0
        PA1000 WA10 AB900         | S1,1000               | 110 900 0
        LA1000 WA10 AB900         |                       | 0 0 0
        LA1000 WA950 AB900        |                       | 50 900 0
        PA1000 AB900 PA1000 AC900 | S1,1000,no S2,1000    | 100 0 900
        PA1000 PA1000 AB900 AC900 | S1,1000,no S2,1000    | -800 900 0
        """)
    void shouldWithholdASaleFromAllWhoHaveReceivedItsMoney(final String chain, final String bill, final String paid) throws IOException {
        MERCHANTS.forEach(account -> shop.move(Shop.WALLET, account, 5_000, 1));
        send(chain);
        shop.end(bill == null ? new String[0] : bill.split(" "));
        shop.night();

        assertEquals(paid, MERCHANTS.stream().map(account -> paid(account) - 5_000 + "").collect(Collectors.joining(" ")));
    }

    /** The first bill has the sale S1 as given, and the second can take it back. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # chain                   | first bill         | second bill | decided | paid
        PA1000 AB100              |                    |             | true    | 0 0 0
        PA1000 AB100              | S1,1000            | S1,1000,no  | true    | 0 0 0
        PA1000 WA10               |                    |             | true    | 10 0 0
        PA1000 WA10 AB100         |                    |             | false   | 0 0 0
        PA1000 WA10 AB100         | S1,700             |             | false   | 610 0 0
        PA1000 WA10 AB100         | S1,1000            | S1,1000,no  | false   | 0 0 0
        PA1000 PA1000 AB900 AC900 | S1,1000,no S2,1000 |             | false   | -800 900 0
        """)
    void shouldReleaseNoShareOfASaleThatIsChargedToTheMerchants(final String chain, final String first, final String second,
        final boolean isDecided, final String paid) throws IOException {
        MERCHANTS.forEach(account -> shop.move(Shop.WALLET, account, 5_000, 1));
        send(chain);
        shop.end(first == null ? new String[0] : first.split(" "));
        shop.end(second == null ? new String[0] : second.split(" "));
        shop.night();
        final boolean hasDecided = chargeTheMerchants();
        MERCHANTS.forEach(account -> shop.move(Shop.WALLET, account, 5_000, 1));
        shop.end();
        shop.night();

        assertEquals(paid, MERCHANTS.stream().map(account -> paid(account) - 10_000 + "").collect(Collectors.joining(" ")));
        assertEquals(isDecided, hasDecided);
    }

    /** This is the way that the refusal names. */
    @Test
    void shouldEndTheBreakOfAMixedSaleThatIsReversed() throws IOException {
        final Command sale = transfer("PA1000").id(new UUID(1, 1)).reference("S");
        final Command share = transfer("AB100").id(new UUID(1, 2));
        shop.send(Chain.of(List.of(sale, transfer("WA10"), share)));
        shop.end();
        shop.night();
        assertFalse(chargeTheMerchants());

        shop.send(
            Chain.of(List.of(Command.reverse(new UUID(1, 2)).id(new UUID(2, 2)), Command.reverse(new UUID(1, 1)).id(new UUID(2, 1)))));
        shop.end();
        shop.night();
        shop.decideAll(Breaks.Choice.US);
        shop.end();
        shop.night();

        assertEquals(List.of(10L, 0L, 0L), MERCHANTS.stream().map(this::paid).toList());
        assertEquals(List.of(0L, 0L), Stream.of(Shop.CHANNEL, Shop.SUSPENSE).map(shop.ledger::balance).toList());
        assertEquals(List.of(), shop.breaks().list());
    }

    @Test
    void shouldNotChargeASellerTheCommissionOfAnOrderWithSeveralPayers() throws IOException {
        shop.move(Shop.WALLET, MERCHANTS.get(0), 5_000, 1);
        shop.send(Command.setRule("agent", Fee.to(MERCHANTS.get(1), 30).ratePpm(700_000)));
        shop.send(OrderCommand.pay("1", 1_900).payer(Shop.CHANNEL, 900).payer(Shop.WALLET, 1_000).payee(MERCHANTS.get(0), 1_900)
            .rule("agent").code(1));
        shop.end("1,900,no");
        shop.night();
        assertFalse(chargeTheMerchants());

        shop.send(OrderCommand.reverse("1", "V").payer(Shop.CHANNEL).amount(900));
        shop.end();
        shop.night();

        assertEquals(List.of(5_300L, 700L, 0L), MERCHANTS.stream().map(this::paid).toList());
        assertEquals(List.of(), shop.breaks().list());
    }

    /** The usual merchant gets its flag only with its first settlement, as all do in books of release 0.7. */
    @ParameterizedTest
    @CsvSource({"L, false", "P, false", "L, true", "P, true"})
    void shouldFollowAChainFromBeforeTheFlag(final char payer, final boolean hasFee) throws IOException {
        shop.send(Command.setRule("fee", Fee.to(Shop.COSTS, 30).fixed(10)));
        shop.move(Shop.WALLET, Shop.MERCHANT, 70, 1);
        shop.move(Shop.MERCHANT, MERCHANTS.get(2), 70, 1);
        shop.send(Chain.of(List.of(
            shop.posting(hasFee ? Command.pay("fee") : Command.transfer(), PAYERS.get(payer), Shop.MERCHANT, 1_000, 1).reference("S"),
            shop.posting(Command.transfer(), Shop.MERCHANT, MERCHANTS.get(0), 500, 1),
            shop.posting(Command.transfer(), Shop.MERCHANT, MERCHANTS.get(1), 400, 1))));
        shop.end();
        shop.night();

        assertEquals(List.of(70L, 70L), List.of(shop.held(), paid(MERCHANTS.get(2))));
    }

    /** The second run reads statements, as one whose key may not read whole dates. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetMoneyOfTwoChannelsWaitForAnOperator(final boolean readsStatements) throws IOException {
        shop.night();
        send("LA500 PA500 AB900");
        shop.end("S1,500");
        final Books books = new Books(shop.client);
        if (readsStatements) {
            final SettlementPlan plan = SettlementPlan.read(shop.home.resolve("plan.conf"));
            final Confirmations confirmations = new Confirmations(books, 156, List.of(plan), Shop.day(1));
            confirmations.report(Shop.CHANNEL, Shop.FIRST, Shop.day(1), List.of(), _ -> false);
            final Confirmer confirmer = new Confirmer(books, Confirmer.Rules.of(plan, confirmations.sources(), Shop.FIRST));
            confirmer.confirm(books.accounts(MERCHANTS.get(1)), List.of(confirmer.begin(MERCHANTS.get(1), Shop.FIRST, null, _ -> false)));
        }
        final NightReport report = shop.night();
        assertEquals(0, shop.held());
        assertTrue(report.json().contains("--confirm-source " + NoteAccount.author(156)), report::json);

        Confirmations.confirmSource(books, NoteAccount.author(156), Shop.FIRST);
        shop.end();
        shop.night();
        assertEquals(List.of(0L, 900L), List.of(paid(MERCHANTS.get(0)), paid(MERCHANTS.get(1))));
    }

    @ParameterizedTest
    @CsvSource({"P, '1,900,no'", "L, ''"})
    void shouldLetTheCommissionOfAnOrderWaitForEachOfItsPayers(final char payer, final String row) throws IOException {
        shop.send(Command.setRule("agent", Fee.to(MERCHANTS.get(1), 30).ratePpm(700_000)));
        shop.send(OrderCommand.pay("1", 1_900).payer(PAYERS.get(payer), 900).payer(Shop.WALLET, 1_000).payee(MERCHANTS.get(0), 1_900)
            .rule("agent").code(1));
        shop.end(row.isEmpty() ? new String[0] : new String[] {row});
        shop.night();

        assertTrue(shop.held() <= 1_000, () -> shop.held() + " is paid");
    }

    /** The exception is a code that is not compared, or a repeated reference, whose row comes twice. */
    @ParameterizedTest
    @CsvSource({"9, T, 'S,1000'", "1, S, 'S,1000 S,1000'"})
    void shouldWithholdTheShareOfAnExceptionUntilItIsAccepted(final int code, final String reference, final String bill)
        throws IOException {
        shop.send(Chain.of(List.of(transfer("PA1000").reference("S"), transfer("AB900"))));
        shop.send(Chain.of(List.of(transfer("PA1000").code(code).reference(reference), transfer("AB900"))));
        shop.end(bill.split(" "));
        shop.night();
        assertEquals(900, paid(MERCHANTS.get(1)));

        shop.decideAll(Breaks.Choice.US);
        shop.end();
        shop.night();
        assertEquals(List.of(200L, 1_800L), List.of(paid(MERCHANTS.get(0)), paid(MERCHANTS.get(1))));
    }

    /** The oracle knows only the wallet's payments, the bills and the payouts. */
    @Test
    @Tag(Campaign.SCALED)
    void shouldPayNoMoreThanIsConfirmedWhateverAChainDoes() throws IOException {
        final SplittableRandom random = new SplittableRandom(Seeds.next(getClass()));
        final List<String> story = new ArrayList<>();
        long confirmed = 0;
        for (int day = 0; day < Campaign.size(12, 100); day++) {
            final List<String> chain = new ArrayList<>();
            final List<String> rows = new ArrayList<>();
            final long[] brought = new long[MERCHANTS.size()];
            for (int left = random.nextInt(2, 14); left > 0; left--) {
                final int from = random.nextInt(brought.length);
                final int to = (from + random.nextInt(1, brought.length)) % brought.length;
                final char payer = brought[from] > 0 && random.nextInt(4) > 0 ? (char) ('A' + from) : "PPLW".charAt(random.nextInt(4));
                final long amount = random.nextLong(PAYERS.containsKey(payer) ? 1_000 : brought[from]) + 1;
                final boolean isPaid = payer == 'W' || (payer == 'P' && random.nextBoolean());
                chain.add("" + payer + (char) ('A' + to) + amount);
                if (payer == 'P') {
                    rows.add("S" + (sales + rows.size() + 1) + ',' + amount + (isPaid ? "" : ",no"));
                }
                brought[from] -= PAYERS.containsKey(payer) ? 0 : amount;
                brought[to] += amount;
                confirmed += isPaid ? amount : 0;
            }
            story.add(chain + " " + rows);
            send(String.join(" ", chain));
            shop.end(rows.toArray(String[]::new));
            shop.night();
            assertTrue(shop.held() <= confirmed, story::toString);
        }
    }

    /** Decides the only break. Returns false if that is refused. */
    private boolean chargeTheMerchants() throws IOException {
        final List<Break> open = shop.breaks().list();
        assertEquals(1, open.size(), open::toString);
        try {
            shop.breaks().decide(open.getFirst().id().toString(), Breaks.Choice.MERCHANT);
            return true;
        } catch (final BadInputException e) {
            assertTrue(e.getMessage().contains("mixed with other money"), e::getMessage);
            assertEquals(Map.of(), open.getFirst().dues());
            return false;
        }
    }

    /** The sales of P are S1, S2 and so on. */
    private void send(final String chain) {
        shop.send(Chain.of(Stream.of(chain.split(" "))
            .map(text -> text.startsWith("P") ? transfer(text).reference("S" + ++sales) : transfer(text)).toList()));
    }

    private Command transfer(final String text) {
        final long payer = PAYERS.containsKey(text.charAt(0)) ? PAYERS.get(text.charAt(0)) : MERCHANTS.get(text.charAt(0) - 'A');
        return shop.posting(Command.transfer(), payer, MERCHANTS.get(text.charAt(1) - 'A'), Long.parseLong(text.substring(2)), 1);
    }

    private long paid(final long account) {
        return shop.client.execute(Account.read(account)).debitsPending();
    }
}

package io.suanpan.http;

import static io.suanpan.http.DoorClient.body;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.AttemptSearch;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.PostingSample;
import io.suanpan.engine.ledger.PostingSample.HotAccount;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hot accounts, sums of ledgers and daily limits, from a real engine. */
class SummariesTest {
    /** Twice the size of a sample. */
    private static final int RING = 4_096;

    private final AtomicLong now = new AtomicLong(TimeUnit.DAYS.toNanos(1));
    private Suanpan engine;
    private HttpDoor door;
    private DoorClient client;
    private int lastId;

    @BeforeEach
    void open() throws IOException {
        engine = Suanpan.open(new SuanpanContext().clock(now::get).ledger(new LedgerContext().accounts(10).transfers(RING).holds(10)));
        door = new HttpDoor(new HttpContext().port(0), new Node(engine, Durability.MEMORY));
        door.open();
        client = new DoorClient(door.port());
        client.post("[{'op':'open_account','id':1,'ledger':156,'code':7},{'op':'open_account','id':2,'ledger':156,'code':7},"
            + "{'op':'open_account','id':3,'ledger':156,'code':7},{'op':'open_account','id':4,'ledger':156,'code':8},"
            + "{'op':'open_account','id':5,'ledger':4294967295,'code':7}]");
    }

    @AfterEach
    void close() {
        door.close();
        engine.close();
    }

    private String posting(final String operation, final int debit, final int credit, final long amount) {
        return "{'op':'" + operation + "','id':" + ++lastId + ",'debit_account_id':" + debit + ",'credit_account_id':" + credit
            + ",'amount':" + amount + ",'ledger':156,'code':1}";
    }

    private void pay(final int count, final IntUnaryOperator receiver) {
        client.post(IntStream.range(0, count).mapToObj(i -> posting("transfer", 1, receiver.applyAsInt(i), 5))
            .collect(Collectors.joining(",", "[", "]")));
    }

    /** Reads a path, and checks that sequence and digest stay the same. */
    private String read(final String path) {
        final LedgerProgress.Reading before = engine.status().ledger();
        final String answer = body(client.get(path)).strip();
        assertEquals(before, engine.status().ledger());
        return answer;
    }

    @Test
    void shouldCountOnlyPostingsOfTheLastMinute() {
        assertEquals("{'duration_ms':60000,'postings':0,'exact':true,'accounts':[]}", read("/v1/hot-accounts"));
        pay(5, i -> 2);
        now.addAndGet(TimeUnit.SECONDS.toNanos(61));
        pay(100, i -> i < 70 ? 4 : i < 90 ? 3 : 99); // account 99 does not exist
        assertEquals("{'duration_ms':60000,'postings':90,'exact':true,'accounts':[{'id':1,'ledger':156,'code':7,'debits':90,'credits':0},"
            + "{'id':4,'ledger':156,'code':8,'debits':0,'credits':70},{'id':3,'ledger':156,'code':7,'debits':0,'credits':20}]}",
            read("/v1/hot-accounts"));
    }

    @Test
    void shouldSampleBothLegsOfPaymentsAndSkipOverwrittenRows() {
        final long seed = Seeds.next(SummariesTest.class);
        pay(RING + 100, i -> 2 + i % 2);
        final PostingSample sample = new PostingSample(0, new SplittableRandom(seed).longs(PostingSample.SIZE).toArray());
        engine.lists(lists -> {
            boolean goesOn = lists.read(sample::run);
            pay(256, i -> 4); // overwrites the 128 rows of the first part, and 128 more
            while (goesOn) {
                goesOn = lists.read(sample::run);
            }
        });
        final List<HotAccount> hottest = sample.hottest(10);
        assertEquals(3, hottest.size(), hottest::toString);
        assertEquals(new HotAccount(1, 156, 7, RING - 128, 0), hottest.get(0));
        assertTrue(hottest.get(2).credits() > RING * 0.4, hottest::toString); // more than 7 standard deviations
        assertTrue(sample.fromNs() > now.get(), "begins with the oldest record in memory");
    }

    @Test
    void shouldAddLedgersBeyond64Bits() {
        for (int account = 1; account <= 3; account++) {
            client.post(posting("transfer", account, account + 1, Long.MAX_VALUE));
        }
        client.post(posting("hold", 4, 1, 9));
        assertEquals("{'ledgers':[{'ledger':156,'debits_pending':9,'debits_posted':'27670116110564327421','credits_pending':9,"
            + "'credits_posted':'27670116110564327421'},"
            + "{'ledger':4294967295,'debits_pending':0,'debits_posted':0,'credits_pending':0,'credits_posted':0}]}", read("/v1/ledgers"));
    }

    @Test
    void shouldShowNamesWithoutACommand() {
        client.post("[{'op':'set_name','transfer_code':2,'name':'Fees'},{'op':'set_name','ledger':4294967295,'name':'=1+1'},"
            + "{'op':'set_name','account_id':2,'owner':'<b>'}]");
        assertEquals("{'ledgers':[{'ledger':4294967295,'name':'=1+1'}],'account_codes':[],'transfer_codes':[{'code':2,'name':'Fees'}],"
            + "'accounts':[{'id':2,'name':null,'owner':'<b>'},{'id':1,'name':null,'owner':null}]}", read("/v1/names?account_id=2,99,1"));
        for (final String wrong : new String[] {"", "0", "1,", "x", "9223372036854775808", "1,".repeat(100) + "1"}) {
            assertEquals(400, client.get("/v1/names?account_id=" + wrong).statusCode(), wrong);
        }
    }

    @Test
    void shouldShowTheUseOfDailyLimitsUntilTheDayCut() {
        client.post("{'op':'day_cut','book_date':'2026-11-10','flags':['far_ahead']}");
        client.post("{'op':'set_velocity','account_id':1,'max_debit_amount':100,'max_debit_count':9}");
        pay(3, i -> 2);
        final String limits = "/v1/limits?account_id=";
        assertEquals("{'max_debit_amount':100,'used_debit_amount':15,'max_debit_count':9,'used_debit_count':3}", read(limits + 1));
        client.post("{'op':'day_cut','book_date':'2026-11-11'}");
        assertEquals("{'max_debit_amount':100,'used_debit_amount':0,'max_debit_count':9,'used_debit_count':0}", read(limits + 1));
        assertEquals("{'max_debit_amount':0,'used_debit_amount':0,'max_debit_count':0,'used_debit_count':0}", read(limits + 2));
        assertEquals(404, client.get(limits + 99).statusCode());
    }

    @Test
    void shouldListEachAttemptInMemoryOnceAcrossPages() {
        client
            .post(IntStream.range(0, 700).mapToObj(i -> order("s" + i, 1, i % 7 == 0 ? 99 : 2)).collect(Collectors.joining(",", "[", "]")));
        client.post("{'op':'refund_order','scope':'s5','order_number':'1','number':'R','amount':2}");
        pay(300, i -> 2);

        assertEquals(IntStream.range(0, 700).mapToObj(i -> "s" + (699 - i)).toList(), scopes("kind=any"));
        assertEquals(IntStream.range(0, 100).mapToObj(i -> "s" + (693 - 7 * i)).toList(), scopes("kind=declined"));
        assertEquals(List.of(List.of("s5"), List.of()), List.of(scopes("kind=eventful&account_id=2"), scopes("account_id=3")));
        pay(RING, i -> 2);
        assertEquals(List.of(), scopes("kind=any"));
    }

    @ParameterizedTest
    @CsvSource({"ledgers=156, cba, 2 4", "accounts=2, a, 2", "account-codes=8, b, 4", "accounts=1, ba, ''", "scopes=b, b, 2 4",
        "codes=2, '', 2 4",
        "ledgers=1, '', ''"})
    void shouldSearchOnlyWithinTheBoundsOfAKey(final String text, final String scopes, final String accounts) {
        client.post(
            "[" + order("a", 1, 2) + "," + order("b", 1, 4) + "," + order("c", 1, 99) + ",{'op':'set_name','account_code':1,'name':'Tee'},"
                + "{'op':'set_name','account_id':2,'owner':'TEE'},{'op':'set_name','account_id':2,'name':'tee'},"
                + "{'op':'set_name','account_id':3,'name':'Tea'},{'op':'set_name','account_id':4,'name':'Grüner Tee'}]");
        final AttemptSearch search = new AttemptSearch(0, AttemptSearch.Kind.ANY, Bounds.parse(text), Long.MAX_VALUE, 9);

        engine.lists(lists -> {
            lists.read(search::run);
            assertEquals(accounts, lists.within(Bounds.parse(text)).named("tEe", 9).stream().map(names -> Long.toString(names.number()))
                .collect(Collectors.joining(" ")));
        });

        assertEquals(scopes, search.found().stream().map(AttemptSearch.Attempt::scope).collect(Collectors.joining()));
    }

    private static String order(final String scope, final int payer, final int payee) {
        return "{'op':'pay_order','number':'1','scope':'" + scope + "','payer':" + payer + ",'payee':" + payee + ",'amount':5}";
    }

    private List<String> scopes(final String query) {
        final String page = read("/v1/attempts?" + query);
        if (page.contains("overloaded")) { // the threads of the pages before have not ended yet
            return scopes(query);
        }
        return Stream.concat(members("scope", page),
            members("next", page).flatMap(next -> scopes(query.replaceAll("&to=.*", "") + "&to=" + next).stream())).toList();
    }

    private static Stream<String> members(final String name, final String json) {
        return Pattern.compile("'" + name + "':'(\\w+)'").matcher(json).results().map(match -> match.group(1));
    }
}

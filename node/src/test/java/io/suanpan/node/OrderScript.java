package io.suanpan.node;

import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Random scripts for {@code exec} with the orders of a version of the rules. Each number comes in several forms and attempts. */
final class OrderScript {
    private static final int ACCOUNTS = 6;
    private static final long START_NS = 1_700_000_000_000_000_000L;
    private static final long STEP_NS = 100_000_000;
    private static final Pattern MADE = Pattern.compile("\"op\":\"(?:pay|entry|hold|transfer|capture)\",\"id\":(\"[^\"]+\")[^{]*\"ok\"");

    private final SplittableRandom random;
    private final boolean hasCalls;
    private final boolean hasFacts;
    private final boolean hasAllFacts;
    private final boolean hasChannelAmounts;
    private final boolean hasReversals;
    private final boolean hasCarts;
    private final List<String> sent = new ArrayList<>();
    private final List<String> made = new ArrayList<>(List.of("1"));
    /** Number of the newest order that only calls name. */
    private int sales;

    OrderScript(final long seed, final RulesVersion rules) {
        random = new SplittableRandom(seed);
        hasCalls = rules.has(RuleChange.ORDER_CALLS);
        hasFacts = rules.has(RuleChange.CHANNEL_FACTS);
        hasAllFacts = rules.has(RuleChange.ALL_FACTS);
        hasChannelAmounts = rules.has(RuleChange.REFUND_HAS_CHANNELS_AMOUNT);
        hasReversals = rules.has(RuleChange.SALE_CAN_SHRINK);
        hasCarts = rules.has(RuleChange.CARTS);
    }

    /** Draws a script. Its commands can name the payments in the answers to the script before it. */
    String next(final int commands, final String answers) {
        MADE.matcher(answers).results().forEach(id -> made.add(id.group(1)));
        final StringBuilder script = new StringBuilder();
        for (int i = 0; i < commands; i++) {
            final String command = sent.size() < ACCOUNTS ? opening(sent.size() + 1) : command();
            sent.add(command);
            script.append("{'op':'clock','at_ns':").append(START_NS + sent.size() * STEP_NS).append("}\n{").append(command).append("}\n");
            if (hasCalls && sent.size() > ACCOUNTS && random.nextInt(8) == 0) {
                script.append(calls(random.nextInt(1, 16))).append('\n');
            }
            if (hasFacts && sent.size() > ACCOUNTS && random.nextInt(40) == 0) {
                script.append(life()).append('\n');
            }
        }
        return script.toString().replace('\'', '"');
    }

    /** Draws a batch of calls on orders. Half of them pay new orders. */
    String calls(final int count) {
        return Stream.generate(() -> '{' + call().replace('\'', '"') + '}').limit(count).collect(Collectors.joining(",", "[", "]"));
    }

    private String call() {
        if (random.nextBoolean()) {
            return "'op':'pay_order'," + name("number", ++sales) + sale(sales);
        }
        final int recent = Math.max(0, sales - random.nextInt(12));
        if (hasFacts && random.nextInt(3) == 0) {
            return laterStep(recent);
        }
        final String step = name("order_number", recent) + ",'number':'" + random.nextInt(2) + "'";
        return switch (random.nextInt(12)) {
            case 0, 1 -> "'op':'pay_order'," + name("number", recent) + sale(recent) + any("", ",'attempt':2");
            case 2 -> "'op':'pay_order','number':'订单-" + (sent.size() / 4 + random.nextInt(3)) + "'" + sale(recent);
            case 3, 4, 5 -> "'op':'refund_order'," + step + any("", ",'amount':333") + any("", "", ",'fees':'none'");
            case 6, 7 -> "'op':'capture_order'," + step + any("", ",'amount':500") + any("", ",'final':false");
            case 8 -> "'op':'dispute_order'," + step + any("", ",'amount':70,'fee':5");
            case 9 -> "'op':'close_dispute'," + step + ",'outcome':'" + any("won", "lost") + "'";
            case 10 -> "'op':'cancel_order'," + name("number", recent);
            default -> "'op':'lookup_order'," + name("number", recent);
        };
    }

    /** Draws a batch with many steps of one new order that has two payees. */
    private String life() {
        final String order = name("number", ++sales);
        final List<String> calls = new ArrayList<>(List.of("'op':'pay_order'," + order + ",'payer':1,'amount':9000,'rule':'standard',"
            + "'payees':[{'account':3,'amount':6000},{'account':4,'amount':3000}],'capture':false,'timeout_s':1"));
        Stream.generate(() -> laterStep(sales)).limit(random.nextInt(32)).forEach(calls::add);
        calls.add("'op':'lookup_order'," + order);
        return calls.stream().collect(Collectors.joining("},{", "[{", "}]"));
    }

    /** Draws a call with the operations and members of {@link RuleChange#CHANNEL_FACTS}. */
    private String laterStep(final int sale) {
        final String step = name("order_number", sale) + ",'number':'" + random.nextInt(2) + "'" + any("", "", ",'metadata':{'by':'渠道'}");
        if (hasCarts && random.nextInt(8) == 0) {
            final String ofChannel = ",'channel':1,'channel_number':'ch-" + sale + "'";
            return any("'op':'release_order'," + step + ",'payee':4", "'op':'capture_order'," + step + ",'payee':3" + ofChannel,
                "'op':'find_order'" + ofChannel);
        }
        if (hasReversals && random.nextInt(5) == 0) {
            return exactFact(sale, step);
        }
        if (hasChannelAmounts && random.nextInt(8) == 0) {
            return "'op':'" + any("refund_order", "capture_order") + "'," + step + ",'by_channel':true,'amount':" + any("333", "4000")
                + any("", ",'includes_fees':true");
        }
        if (hasAllFacts && random.nextInt(4) == 0) {
            return latestStep(sale, step);
        }
        final String party = any("", "", ",'payee':4", ",'payer':1");
        return switch (random.nextInt(16)) {
            case 0 -> "'op':'fail_order'," + name("number", sale) + any("", ",'attempt':1");
            case 1, 2 -> "'op':'raise_order'," + step + party + any(",'amount':250", ",'timeout_s':2");
            case 3, 4, 5 -> "'op':'capture_order'," + step + party + ",'amount':1500,'final':false";
            case 6, 7, 8 -> "'op':'refund_order'," + step + party + any("", ",'amount':333") + any("", "", ",'attempt':2");
            case 9, 10 -> "'op':'fail_refund'," + step + any("", ",'attempt':1");
            case 11, 12 -> "'op':'dispute_order'," + step + party + ",'despite_refunds':true" + any("", ",'amount':70,'fee':5");
            default -> "'op':'close_dispute'," + step + ",'round':" + random.nextInt(1, 4) + ",'outcome':"
                + any("'lost'", "'won','amount':30", "'won','return_fee':true");
        };
    }

    /** Draws a call with the members of {@link RuleChange#ALL_FACTS} and {@link RuleChange#REFUND_IN_SHARES}. */
    private String latestStep(final int sale, final String step) {
        return switch (random.nextInt(6)) {
            case 0, 1 -> "'op':'refund_order'," + step + ",'by_channel':true" + any("", ",'amount':333");
            case 2, 3 -> "'op':'refund_order'," + step + ",'amount':90,'payees':[{'account':4,'amount':70},{'account':3,'amount':20}]";
            case 4 -> "'op':'cancel_order'," + name("number", sale) + any("", ",'attempt':2");
            default -> "'op':'fail_refund'," + name("order_number", sale) + ",'number':'单-" + sale + "'" + any("", ",'attempt':1");
        };
    }

    /** Draws a call with the operations and members that came with {@link RuleChange#SALE_CAN_SHRINK}. */
    private String exactFact(final int sale, final String step) {
        final String amount = ",'amount':" + any("333", "4000") + ",'includes_fees':" + random.nextBoolean() + any("", ",'payer':1");
        return switch (random.nextInt(6)) {
            case 0 -> "'op':'fail_capture'," + step + any("", ",'attempt':1");
            case 1 -> "'op':'fail_cancellation'," + name("number", sale) + any("", ",'attempt':1");
            case 2, 3 -> "'op':'reverse_order'," + step + any("", amount, amount) + any("", ",'capture':false");
            case 4 ->
                "'op':'pay_order'," + name("number", sale) + sale(sale) + ",'by_channel':true,'includes_fees':" + random.nextBoolean();
            default -> "'op':'" + any("refund_order", "capture_order") + "'," + step + ",'by_channel':true" + amount;
        };
    }

    private static String name(final String member, final int sale) {
        return "'" + member + "':'单-" + sale + "'" + List.of("", ",'scope':'shop-a'", ",'scope':'茶馆'").get(sale % 3);
    }

    /** The members follow from the number, so that an order can come again exactly. */
    private static String sale(final int number) {
        final SplittableRandom own = new SplittableRandom(number);
        return ",'payer':" + (own.nextInt(4) == 0 ? own.nextInt(2, ACCOUNTS + 1) : 1) + ",'payee':" + own.nextInt(3, ACCOUNTS + 1)
            + ",'amount':" + own.nextInt(20_000) + (own.nextInt(8) == 0 ? "" : ",'rule':'standard'")
            + List.of(",'capture':false", ",'metadata':{'cart':'茶'}", ",'code':5", "", "", "", "", "").get(own.nextInt(8));
    }

    private static String opening(final int id) {
        return "'op':'open_account','ledger':156,'code':1,'id':" + id + (id > 2 ? ",'flags':['debits_must_not_exceed_credits']" : "");
    }

    private String command() {
        final String payment = made.get(random.nextInt(made.size()));
        return switch (random.nextInt(16)) {
            case 0, 1 -> order("pay") + ",'rule':'standard','ledger':156," + leg();
            case 2, 3 -> order(any("transfer", "hold")) + ",'ledger':156," + leg();
            case 4, 5 -> order("entry") + ",'ledger':156,'legs':" + legs(any("transfer", "hold"));
            case 6, 7 -> order("refund") + ",'original_id':" + payment + any("", ",'amount':333") + any("", ",'fees':'proportional'");
            case 8 -> order("reverse") + ",'original_id':" + payment;
            case 9 -> order("capture") + ",'hold_id':" + payment + any("", ",'whole':true", ",'rule':'standard'");
            case 10 -> order("release") + ",'hold_id':" + payment + any("", ",'whole':true");
            case 11 -> any("'op':'lookup_transfer','id':" + payment, "'op':'lookup_account','id':" + account());
            case 12 -> any(rule(), "'op':'set_name','account_id':" + account() + ",'name':'商户 " + sent.size() + "'");
            default -> sent.get(random.nextInt(sent.size()));
        };
    }

    private String order(final String operation) {
        final int newest = sent.size() / 4;
        final int number = random.nextInt(8) == 0 ? random.nextInt(newest) : newest + random.nextInt(3);
        return "'op':'" + operation + "','reference':'订单-" + number + "'" + any("", "", "", "", ",'attempt':2", ",'dry_run':true");
    }

    private String legs(final String operation) {
        return IntStream.range(0, random.nextInt(2, 4)).mapToObj(leg -> "{'op':'" + operation + "'," + leg() + '}')
            .collect(Collectors.joining(",", "[", "]"));
    }

    private String leg() {
        return "'code':1,'debit_account_id':" + account() + ",'credit_account_id':" + account() + ",'amount':" + random.nextInt(20_000);
    }

    private String rule() {
        return "'op':'set_rule','rule':'standard','fees':[{'credit_account_id':2,'code':2,'min':1,'max':300,'rate_ppm':"
            + random.nextInt(30_000) + ",'rounding':'" + any("down", "up", "half_up", "half_even")
            + "','bands':[{'from':15000,'fixed':30}]},{'credit_account_id':" + (hasCalls ? any("1", "5") : "1")
            + ",'code':3,'rate_ppm':500000,'of':1}"
            + (hasCalls ? any("", ",{'credit_account_id':2,'code':4,'fixed':7,'on_top':true}",
                ",{'credit_account_id':6,'code':4,'rate_ppm':900,'covered_by':2,'kept':" + random.nextBoolean() + '}') : "")
            + ']';
    }

    private int account() {
        return random.nextInt(1, ACCOUNTS + 1);
    }

    private String any(final String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}

package io.suanpan.node.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the answers of a running node with those that a released build gave.
 *
 * @param data files of the released build
 * @param node node that has opened them
 */
public record ReleasedBooks(ReleasedData data, Node node) {
    /** A running node. */
    @FunctionalInterface
    public interface Node {
        /** Sends one line of JSON, and returns the answer. */
        Map<String, String> ask(String line) throws Exception;
    }

    /** Runs all checks. The last one moves money. */
    public void requireWhole() throws Exception {
        requireAccounts();
        assertEquals(data.lines("statement.txt"), statement());
        requireResults(data.lines("retries.ndjson"), "exists");
        requireResults(data.lines("declines.ndjson"), "id_already_failed");
        requireReleasedHolds();
        if (Files.exists(data.path("orders.ndjson"))) {
            requireOrders();
            requireResults(data.lines("calls.ndjson"), "exists");
        }
        requireAccounts();
        requireRefundAndCapture(data.lines("retries.ndjson"));
    }

    /** Requires equal balances, limits, flags and versions. */
    public void requireAccounts() throws Exception {
        for (final String line : data.lines("accounts.ndjson")) {
            final Map<String, String> expected = FlatJson.of(line);
            final Map<String, String> actual = ask("{'op':'lookup_account','id':" + expected.get("id") + "}");
            expected.remove("sequence");
            actual.keySet().retainAll(expected.keySet());
            assertEquals(expected, actual);
        }
    }

    /** Requires equal states, amounts, parties and timelines. */
    private void requireOrders() throws Exception {
        for (final String line : data.lines("orders.ndjson")) {
            final Map<String, String> expected = FlatJson.of(line);
            final String scope = expected.containsKey("scope") ? ",'scope':'" + expected.get("scope") + "'" : "";
            final Map<String, String> actual = ask("{'op':'lookup_order','number':'" + expected.get("number") + "'" + scope + "}");
            expected.keySet().removeAll(List.of("sequence", "timestamp"));
            actual.keySet().retainAll(expected.keySet());
            assertEquals(expected, actual);
        }
    }

    /** Sends commands again. */
    public void requireResults(final List<String> commands, final String result) throws Exception {
        assertFalse(commands.isEmpty());
        final Map<String, String> answers = ask(commands.stream().collect(Collectors.joining(",", "[", "]")));
        for (int i = 0; i < commands.size(); i++) {
            assertEquals(result, answers.get(i + ".result"), commands.get(i));
        }
    }

    /** Postings of account 2, as in {@code statement.txt}. */
    public List<String> statement() throws Exception {
        final Map<String, String> page = ask("{'op':'account_balances','account_id':2}");
        final List<String> rows = new ArrayList<>();
        while (page.containsKey("balances." + rows.size() + ".sequence")) {
            final String row = "balances." + rows.size() + '.';
            rows.add(Stream.of("sequence", "debits_pending", "debits_posted", "credits_pending", "credits_posted")
                .map(name -> page.get(row + name)).collect(Collectors.joining(" ")));
        }
        return rows;
    }

    /** Many holds have ended long after the newest records had passed them. */
    private void requireReleasedHolds() throws Exception {
        final Set<String> placed = new HashSet<>();
        int released = 0;
        for (final String line : data.lines("retries.ndjson")) {
            final Map<String, String> command = FlatJson.of(line);
            if (command.get("op").equals("hold")) {
                placed.add(command.get("id"));
            } else if (command.get("op").equals("release") && placed.contains(command.get("hold_id"))) {
                assertEquals("released", ask("{'op':'lookup_transfer','id':'" + command.get("hold_id") + "'}").get("status"), line);
                released++;
            }
        }
        assertTrue(released > 10);
    }

    /** Refunds the first of some payments that nothing has named, but only once, and captures the oldest open hold. */
    public void requireRefundAndCapture(final List<String> payments) throws Exception {
        final Map<String, String> payment = untouched(payments, "transfer");
        final String refund = "{'op':'refund','id':'%s','original_id':'" + payment.get("id") + "','amount':" + payment.get("amount") + "}";
        assertEquals("ok", ask(String.format(refund, newId(1))).get("result"));
        assertEquals("exceeds_original_amount", ask(String.format(refund, newId(2))).get("result"));
        final Map<String, String> hold = untouched(data.lines("retries.ndjson"), "hold");
        assertEquals(hold.get("amount"), ask("{'op':'capture','id':'" + newId(3) + "','hold_id':'" + hold.get("id") + "'}").get("amount"));
    }

    private static Map<String, String> untouched(final List<String> commands, final String op) {
        return commands.stream().map(FlatJson::of).filter(each -> each.get("op").equals(op) && each.get("code").equals("7")).findFirst()
            .orElseThrow();
    }

    /** Its time is later than that of all ids in the data. */
    private static String newId(final int number) {
        return "ffffffff-0000-4000-8000-00000000000" + number;
    }

    /** Sends a line. JSON may have single quotes. */
    public Map<String, String> ask(final String line) throws Exception {
        return node.ask(line.replace('\'', '"'));
    }
}

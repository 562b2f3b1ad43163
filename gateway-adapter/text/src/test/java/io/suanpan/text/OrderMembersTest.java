package io.suanpan.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.CommandBatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderMembersTest {
    private static final String PAY = "'op':'pay_order','number':'1','payer':1,'amount':5";

    private final CommandBatch batch = new CommandBatch(12);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`',
        textBlock = """
            PAY                                              | payee: is missing; pay_order needs it, or payees
            PAY,'payee':0                                    | payee: must be an integer from 1 to
            PAY,'payee':2,'payees':[{'account':2,'amount':5}] | payee: cannot be combined with payees
            PAY,'payees':[]                                  | payees: must be an array of objects with account and amount
            PAY,'payees':[{'account':2,'amount':4}]          | payees: their amounts must add up to amount, which is 5; they add up to 4
            PAY,'payees':[{'account':2}]                     | payees: party 1: amount: is missing
            PAY,'payees':[{'account':2,'amount':0}]          | payees: party 1: amount: must be an integer from 1
            PAY,'payees':[{'id':2}]                          | payees: party 1: id: unknown field
            PAY,'payees':[{'account':2,'account':3}]         | payees: party 1: account: appears twice
            PAY,'payees':[{'account':2,'amount':5,'rule':7}] | payees: party 1: rule: must be 1 to 32 bytes
            'op':'refund_order',STEP,'amount':5,'payees':[{'account':2,'amount':5,'rule':'a'}] | payees: only the payees of pay_order have a rule
            PAY,'payee':2,'channel_number':'ch'              | channel: is missing
            PAY,'payee':2,'channel':1                        | channel_number: is missing
            PAY,'payee':2,'channel':1,'channel_number':7     | channel_number: must be a string
            'op':'find_order','channel':1,'channel_number':'' | channel_number: must be 1 to 48 bytes
            'op':'release_order',STEP                        | payee: is missing
            PAY,'payee':2,'attempt':65537                    | attempt: must be an integer from 1 to 32
            PAY,'payee':2,'timeout_s':5                      | timeout_s: only an authorization can expire
            PAY,'payee':2,'ledger':5                         | ledger: is not a field of pay_order
            PAY,'metadata':{'a':1}                           | metadata: must be an object of strings
            PAY,'metadata':{'a':'\\t'}                       | metadata: must be an object of strings
            PAY,'metadata':{'a':'1','a':'2'}                 | metadata: a: appears twice
            'op':'cancel_order','number':1001                | number: must be a string
            'op':'refund_order','order_number':'1'           | number: is missing
            'op':'refund_order',STEP,'amount':0              | amount: must be at least 1
            'op':'refund_order',STEP,'fees':[]               | fees: must be proportional or none
            'op':'refund_order',STEP,'payees':[{'account':2,'amount':5}] | amount: is missing
            'op':'refund_order',STEP,'amount':5,'payee':2,'payees':[{'account':2,'amount':5}] | payee: cannot be combined with payees
            'op':'refund_order',STEP,'amount':1,'includes_fees':true | includes_fees: describes the amount of a fact of the channel
            'op':'reverse_order',STEP,'includes_fees':true   | includes_fees: describes the amount of a fact of the channel; add an amount
            'op':'reverse_order',STEP,'amount':0             | amount: must be at least 1
            'op':'reverse_order',STEP,'final':false          | final: is not a field of reverse_order
            PAY,'payees':[{'account':2,'amount':5}],'by_channel':true,'includes_fees':true | includes_fees: must be false beside payers
            'op':'close_dispute',STEP,'outcome':'open'       | outcome: must be won or lost
            'op':'set_rule','fees':[{'kept':1}]              | fees: fee 1: kept: must be true or false
            """)
    void shouldNamePlaceAndRule(final String members, final String start) {
        final String fault = fault("{" + members.replace("PAY", PAY).replace("STEP", "'order_number':'1','number':'2'") + "}");
        assertTrue(fault.startsWith(start), fault);
    }

    @Test
    void shouldWriteAllExtensionsOfAMixedBatchAsTheyWereSent() throws TextFault {
        final String line = "[{'op':'set_rule','rule':'r','fees':[{'credit_account_id':3,'code':2,'rounding':'up','on_top':true,"
            + "'kept':true,'covered_by':4}]},{'op':'pay_order','payer':1,'payee':2,'amount':5,'number':'1','metadata':{'k':'"
            + "v".repeat(297) + "'}},{'op':'transfer','id':'7','amount':1,'reference':'T'},{'op':'cancel_order','scope':'a','number':'1'}]";
        parse(line);
        assertEquals(4, TextFuzz.commands(batch).size());
        final JsonBytes out = new JsonBytes(64).startArray();
        IntStream.range(0, 4).forEach(index -> CommandWriter.write(batch, index, out));
        assertEquals(line, out.endArray().toString().replace('"', '\''));
        assertTrue(fault(line.replace("'k'", "'kk'")).contains("metadata: must be"));
        assertTrue(fault("[{'op':'lookup_order','number':'1'}," + line.substring(1)).contains("each number"));
    }

    @Test
    void shouldWriteTheSharesOfARefundAsTheyWereSent() throws TextFault {
        final String line = "{'op':'refund_order','amount':5,'payer':1,'number':'2','order_number':'1',"
            + "'payees':[{'account':3,'amount':4},{'account':2,'amount':1}],'metadata':{'k':'v'}}";
        parse(line);
        final JsonBytes out = new JsonBytes(64);
        CommandWriter.write(batch, 0, out);
        assertEquals(line, out.toString().replace('"', '\''));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'op':'refund_order','amount':5,'by_channel':true | true
        'op':'reverse_order','amount':5                  | true
        'op':'refund_order','amount':5                   | false
        'op':'capture_order','by_channel':true           | false
        'op':'reverse_order'                             | false
        """)
    void shouldKeepFalseOnlyForTheAmountOfAFact(final String members, final boolean isKept) throws TextFault {
        parse("{" + members + ",'includes_fees':false,'number':'2','order_number':'1'}");
        final JsonBytes out = new JsonBytes(64);
        CommandWriter.write(batch, 0, out);
        assertEquals("{" + members + (isKept ? ",'includes_fees':false" : "") + ",'number':'2','order_number':'1'}",
            out.toString().replace('"', '\''));
    }

    private String fault(final String line) {
        return assertThrows(TextFault.class, () -> parse(line)).getMessage();
    }

    private void parse(final String line) throws TextFault {
        final byte[] bytes = line.replace('\'', '"').getBytes(UTF_8);
        new CommandParser(false).parse(bytes, 0, bytes.length, batch);
    }
}

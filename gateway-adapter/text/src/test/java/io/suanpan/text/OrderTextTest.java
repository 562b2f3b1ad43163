package io.suanpan.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.check.BatchCheck;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeBand;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Rounding;
import io.suanpan.engine.command.TransferFlags;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fee rules, whole payments, attempts and dry runs in the text format. */
class OrderTextTest {
    private static final int FRAMES = 8;
    private static final String FEES = "'fees':[{'credit_account_id':3,'code':2,'fixed':5,'rate_ppm':6000,'min':10,'max':900,"
        + "'rounding':'half_even','bands':[{'from':1000,'rate_ppm':4000}]},{'credit_account_id':4,'code':3,'rounding':'down','of':1}]";

    private final CommandBatch batch = new CommandBatch(FRAMES);

    private void parse(final String line) throws TextFault {
        final byte[] bytes = line.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        new CommandParser(false).parse(bytes, 0, bytes.length, batch);
    }

    private void assertFrames(final Command... commands) {
        final CommandBatch expected = new CommandBatch(FRAMES);
        List.of(commands).forEach(command -> command.encode(expected));
        assertEquals(expected.references(List.of(commands)).buffer(), batch.buffer());
        assertTrue(BatchCheck.fit(batch.buffer(), 0, batch.count() * CommandFrame.BYTES, batch.references()));
    }

    @Test
    void shouldReadARuleAndWriteItAgain() throws TextFault {
        parse("{" + FEES + ",'op':'set_rule','rule':'standard'}");
        assertFrames(Command.of(Operation.SET_RULE).rule("standard").fees(List.of(
            new Fee(3, 2, 5, 6_000, 10, 900, Rounding.HALF_EVEN, 0, List.of(new FeeBand(1_000, 0, 4_000, 0, 0))),
            Fee.to(4, 3).withRounding(Rounding.DOWN).asShareOf(1))).build());
        final JsonBytes out = new JsonBytes(64);
        CommandWriter.writeMembers(batch.buffer(), 0, out);
        CommandWriter.writeDetails(batch.buffer(), 0, List.of(128, 256, 384), out);
        assertEquals("'op':'set_rule','rule':'standard'," + FEES, out.toString().replace('"', '\''));
    }

    @Test
    void shouldReadPaymentsAndRefundsByRule() throws TextFault {
        parse("[{'op':'pay','reference':'A','attempt':2,'rule':'standard','amount':7,'dry_run':true},"
            + "{'op':'capture','id':2,'hold_id':1,'whole':true},{'op':'refund','id':3,'original_id':1,'amount':4,'fees':'proportional'},"
            + "{'op':'refund','id':4,'amount':1,'fees':'none','dry_run':false}]");
        assertFrames(
            Command.of(Operation.PAY).merchantReference("A").attempt(2).rule("standard").amount(7).flags(TransferFlags.DRY_RUN).build(),
            Command.of(Operation.CAPTURE).id(2).reference(Id128.of(1)).flags(TransferFlags.WHOLE).build(),
            Command.of(Operation.REFUND).id(3).reference(Id128.of(1)).amount(4).flags(TransferFlags.PROPORTIONAL).build(),
            Command.of(Operation.REFUND).id(4).amount(1).build());
    }

    @Test
    void shouldNameTheAttemptBeforeOnlyIfTheLedgerCannotFindIt() throws TextFault {
        parse("[{'op':'reverse','reference':'A','attempt':16},{'op':'reverse','reference':'A','attempt':17},"
            + "{'op':'reverse','id':9,'previous_id':8},{'op':'reverse','id':10,'previous_id':0}]");
        assertEquals(4, batch.references());
        assertFrames(Command.of(Operation.REVERSE).merchantReference("A").attempt(16).build(),
            Command.of(Operation.REVERSE).merchantReference("A").attempt(17).build(),
            Command.of(Operation.REVERSE).id(9).previousId(Id128.of(8)).build(), Command.of(Operation.REVERSE).id(10).build());
    }

    @Test
    void shouldMakeEveryLegOfADryEntryDry() throws TextFault {
        parse("{'op':'entry','id':1,'legs':[{'amount':1},{'amount':2}],'dry_run':true}");
        assertEquals(List.of(TransferFlags.DRY_RUN | TransferFlags.LINKED, TransferFlags.DRY_RUN),
            List.of(CommandFrame.flags(batch.buffer(), 0), CommandFrame.flags(batch.buffer(), CommandFrame.BYTES)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'op':'pay','amount':1                                 | rule: is missing; pay needs it
        'op':'pay','amount':1,'rule':'#0'                     | rule: must be 1 to 32 bytes
        'op':'lookup_rule','rule':'#1'                        | rule: must be 1 to 32 bytes
        'op':'capture','whole':true,'amount':1                | whole: cannot be combined with amount
        'op':'capture','whole':true,'rule':'r'                | whole: cannot be combined with rule
        'op':'capture','whole':true,'final':false             | whole: cannot be combined with final
        'op':'refund','fees':[]                               | fees: must be proportional or none
        'op':'refund','fees':'all'                            | fees: must be an array of at most 15 objects; of a refund
        'op':'set_rule','rule':'r','fees':'none'              | fees: must be an array of at most 15 objects
        'op':'entry','legs':[{'amount':1,'dry_run':true}]     | leg 1: dry_run: a leg must have none
        'fees':[7]                                            | fees: fee 1: must be a JSON object
        'fees':[{'code':2}]                                   | fees: fee 1: credit_account_id: is missing
        'fees':[{'code':2,'code':2}]                          | fees: fee 1: code: appears twice
        'fees':[{'rate':2}]                                   | fees: fee 1: rate: unknown field
        'fees':[{'rate_ppm':0.6}]                             | fees: fee 1: rate_ppm: must be an integer from 0 to 1000000
        'fees':[{'rate_ppm':4294967297}]                      | fees: fee 1: rate_ppm: must be an integer from 0 to 1000000
        'fees':[{'min':null}]                                 | fees: fee 1: min: must be an integer
        'fees':[{'rounding':'bankers'}]                       | fees: fee 1: rounding: must be half_up
        'fees':[{'of':1}]                                     | fees: fee 1: of: must be the number of an earlier fee
        'fees':[{'bands':[{'from':1},{'fixed':1}]}]           | fees: fee 1: band 2: from: is missing
        'fees':[{'bands':[{'from':1,'min':5,'max':4}]}]       | fees: fee 1: band 1: max: must not be below min
        """)
    void shouldNameMemberAndRule(final String members, final String error) {
        final String message = assertThrows(TextFault.class, () -> parse("{" + members + "}")).getMessage();
        assertTrue(message.startsWith(error), message);
    }

    @Test
    void shouldCountFeesAsCommands() {
        final String rule = "{'op':'set_rule','rule':'r'," + FEES + "}";
        assertEquals("an array can have at most 8 commands; each fee, band and previous_id counts as one",
            assertThrows(TextFault.class, () -> parse("[" + rule + "," + rule + "," + rule + "]")).getMessage());
    }
}

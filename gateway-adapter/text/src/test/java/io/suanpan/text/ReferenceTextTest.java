package io.suanpan.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.wire.ReferenceFrames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** References in the text format. */
class ReferenceTextTest {
    private final CommandParser parser = new CommandParser(false);
    private final CommandBatch batch = new CommandBatch(5);

    private void parse(final String line) throws TextFault {
        final byte[] bytes = line.replace('\'', '"').getBytes(UTF_8);
        parser.parse(bytes, 0, bytes.length, batch);
    }

    @Test
    void shouldDeriveTheIdAsTheBuildersDo() throws TextFault {
        parse("{'op':'transfer','reference':'ORDER-1','attempt':2,'amount':5}");
        final Command second = Command.of(Operation.TRANSFER).merchantReference("ORDER-1").attempt(2).build();
        assertEquals(second.id(), Command.decode(batch.buffer(), 0).id());
        assertEquals(second.reference(), Command.decode(batch.buffer(), 0).reference());
        assertEquals("ORDER-1", ReferenceFrames.text(batch.buffer(), CommandFrame.BYTES));
        parse("{'op':'entry','legs':[{'amount':1},{'amount':2}],'reference':'ORDER-1'}");
        assertEquals(ReferenceIds.id("entry", "ORDER-1", 1), Command.decode(batch.buffer(), 0).id());
        assertEquals(3, batch.count());
        parse("{'op':'entry','legs':[{'amount':1},{'op':'hold','amount':2}],'reference':'ORDER-1','attempt':2}");
        assertEquals(ReferenceIds.id("entry", "ORDER-1", 1), Command.decode(batch.buffer(), 0).reference());
        assertEquals(ReferenceIds.id("entry", "ORDER-1", 1), Command.decode(batch.buffer(), CommandFrame.BYTES).reference());
    }

    @Test
    void shouldPutTheReferencesOfAnArrayBehindItsCommands() throws TextFault {
        parse("[{'op':'refund','reference':'A'},{'op':'lookup_transfer','id':7},{'op':'hold','amount':1,'id':8,'reference':'\\u5355'}]");
        assertEquals(5, batch.count());
        assertEquals(2, batch.references());
        assertEquals("A", ReferenceFrames.text(batch.buffer(), 3 * CommandFrame.BYTES));
        assertEquals("单", ReferenceFrames.text(batch.buffer(), 4 * CommandFrame.BYTES));
        assertEquals(7, Command.decode(batch.buffer(), CommandFrame.BYTES).id().lo());
        parse("{'op':'refund'}");
        assertEquals(1, batch.count(), "nothing is left of the line before");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "{'op':'transfer','amount':1,'reference':''}       | reference: must be 1 to 100 bytes of UTF-8 without control characters",
        "{'op':'transfer','amount':1,'reference':7}        | reference: must be 1 to 100 bytes of UTF-8 without control characters",
        "{'op':'transfer','amount':1,'reference':'\\ud800'} | reference: must be 1 to 100 bytes of UTF-8 without control characters",
        "{'op':'transfer','amount':1,'attempt':2}          | attempt: needs a reference",
        "{'op':'transfer','amount':1,'attempt':0,'reference':'A'} | attempt: must be an integer from 1 to 4294967295",
        "{'op':'transfer','amount':1,'attempt':2,'reference':'A','id':7} | attempt: cannot be combined with an id; leave the id out, or use a new one",
        "{'op':'transfer','amount':1,'attempt':2,'reference':'A','previous_id':7} | previous_id: cannot be combined with an attempt; it follows from the reference",
        "{'op':'entry','legs':[{'amount':1,'previous_id':7}]} | leg 1: previous_id: a leg must have none; that of the entry is that of all legs",
        "{'op':'open_account','reference':'A'}             | reference: is not a field of open_account",
        "{'op':'entry','legs':[{'amount':1,'reference':'A'}]} | leg 1: reference: a leg must have none; the reference of the entry is that of all legs",
        "[{'op':'refund','reference':'A'},{'op':'refund','reference':'A'},{'op':'refund','reference':'A'}] | an array can have at most 5 commands; a reference counts as one",
    })
    void shouldNameTheRule(final String line, final String message) {
        assertEquals(message, assertThrows(TextFault.class, () -> parse(line)).getMessage());
        assertEquals(0, batch.count());
    }
}

package io.suanpan.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.command.CommandBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lines whose bytes are not UTF-8. Each character of a row is one byte. */
class Utf8CheckTest {
    private final CommandParser parser = new CommandParser(true);
    private final CommandBatch batch = new CommandBatch(8);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        // The first two would read "op" and "hold" if they were decoded, as they are by Jackson.
        "{'\u00c1\u00afp':'hold','amount':1} | ??p: not UTF-8 at column 3: unexpected byte 0xc1",
        "{'op':'h\u00c1\u00afld','amount':1} | op: not UTF-8 at column 9: unexpected byte 0xc1",
        "{'op':'hold','amount':'\u00c0\u00b1'} | amount: not UTF-8 at column 24: unexpected byte 0xc0",
        "{'op':'hold','amount':'\u00e0\u0080\u00b1'} | amount: not UTF-8 at column 24: unexpected byte 0xe0",
        "{'op':'hold','amount':'\u00ed\u00a0\u0080'} | amount: not UTF-8 at column 24: unexpected byte 0xed",
        "{'op':'hold','amount':'\u00f4\u0090\u0080\u0080'} | amount: not UTF-8 at column 24: unexpected byte 0xf4",
        "{'op':'hold','amount':'\u00e2\u0082'} | amount: not UTF-8 at column 24: unexpected byte 0xe2",
        "{'op':'hold','amount':'1\u00ff'} | amount: not UTF-8 at column 25: unexpected byte 0xff",
        "{'op':'entry','legs':[{'amount':1},{'amount':'\u0080'}]} | leg 2: amount: not UTF-8 at column 47: unexpected byte 0x80",
        "[{'op':'lookup_account','id':1},{'id':'\u0080'}] | command 2 of the array: id: not UTF-8 at column 40: unexpected byte 0x80",
        "{'op':'a\\'b','\u0080':1} | ?: not UTF-8 at column 15: unexpected byte 0x80",
        "{'op':'lookup_account','id':1}\u0080 | not UTF-8 at column 31: unexpected byte 0x80",
        "\u0080 | not UTF-8 at column 1: unexpected byte 0x80",
        // A mistake before it is told first, and text that is UTF-8 is judged as any other.
        "{'op':'hold','amount':-1,'id':'\u0080'} | amount: must be an integer from 0 to 9223372036854775807",
        "{'gr\u00c3\u00b6\u00c3\u009fe':1} | gr??e: unknown field",
    })
    void shouldNameTheMemberThatIsNotUtf8(final String line, final String message) {
        assertEquals(message, assertThrows(TextFault.class, () -> parse(line)).getMessage());
        assertEquals(0, batch.count());
    }

    @Test
    void shouldFindTheFirstFaultWhereverItStands() {
        final byte[] valid = ("x".repeat(2_000) + "\u00f6\u20ac\ud83d\ude00").repeat(3).getBytes(UTF_8);
        assertEquals(valid.length - 1, Utf8Check.validLength(valid, 1, valid.length - 1));
        for (int at = 0; at < 40; at++) {
            final byte[] bytes = new byte[40];
            bytes[at] = (byte) 0xff;
            assertEquals(at, Utf8Check.validLength(bytes, 0, bytes.length));
        }
    }

    private void parse(final String line) throws TextFault {
        final byte[] bytes = ("??" + line.replace('\'', '"') + "??").getBytes(ISO_8859_1);
        parser.parse(bytes, 2, bytes.length - 4, batch);
    }
}

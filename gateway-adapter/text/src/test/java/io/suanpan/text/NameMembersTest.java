package io.suanpan.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.command.CommandBatch;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Errors in the commands about names. */
class NameMembersTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|',
        textBlock = """
            set_name    | "name":"x" | account_id: is missing; set_name needs it, or ledger, account_code or transfer_code
            set_name    | "ledger":1                           | name: is missing; set_name needs it, or an owner
            set_name    | "ledger":0,"name":"x"                | ledger: must not be 0
            set_name    | "ledger":1,"owner":"x"               | owner: only an account has one
            set_name    | "account_id":1,"name":"","owner":""  | owner: cannot be combined with a name; send two commands
            set_name    | "account_id":1,"name":"a\\tb"      | name: must be at most 64 bytes of UTF-8 without control characters
            set_name    | "account_id":1,"owner":"\\ud800"   | owner: must be at most 64 bytes of UTF-8 without control characters
            set_name    | "account_id":1,"name":7              | name: must be at most 64 bytes of UTF-8 without control characters
            lookup_name | "account_code":1,"transfer_code":1   | transfer_code: cannot be combined with account_code
            lookup_name | "account_id":1,"name":"x"            | name: is not a field of lookup_name
            """)
    void shouldNameMemberAndRule(final String operation, final String members, final String error) {
        final byte[] line = ("{\"op\":\"" + operation + "\"," + members + "}").getBytes(StandardCharsets.UTF_8);
        assertEquals(error,
            assertThrows(TextFault.class, () -> new CommandParser(false).parse(line, 0, line.length, new CommandBatch(1))).getMessage());
    }
}

package io.suanpan.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Flag;
import io.suanpan.engine.command.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tables of members and flags in {@code docs/reference/commands.md}, compared with the operations. */
class CommandsPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/commands.md");

    private static List<String[]> table(final String heading) throws IOException {
        return Stream.concat(Files.readAllLines(PAGE).stream(), Files.readAllLines(PAGE.resolveSibling("orders.md")).stream())
            .dropWhile(line -> !line.equals(heading)).skip(2).takeWhile(line -> !line.isEmpty())
            .map(line -> line.split("\\|", -1)).toList();
    }

    private static List<String> names(final String cell) {
        final String spelt = cell.replace("*reference*", "`reference`, `attempt`")
            .replace("*channel*", "`channel`, `channel_number`").replace("accounts", "`debit_account_id`, `credit_account_id`")
            .replace("one [subject](names.md)", "`account_id`, `ledger`, `account_code`, `transfer_code`")
            .replace("user data", "`user_data_128`, `user_data_64`, `user_data_32`");
        return Pattern.compile("`(\\w+)`").matcher(spelt).results().map(match -> match.group(1)).sorted().toList();
    }

    private static List<String> names(final Fields fields, final boolean isRequired) {
        return fields.list().stream().filter(field -> field != Field.DRY_RUN && fields.requires(field) == isRequired)
            .map(Field::text).sorted().toList();
    }

    @Test
    void shouldListTheMembersOfEveryOperation() throws IOException {
        final Map<String, List<List<String>>> documented = new TreeMap<>();
        String optional = "";
        for (final String[] row : table("| command | required | optional |")) {
            optional = row[3].replace("the same", optional);
            for (final String operation : names(row[1])) {
                documented.put(operation, List.of(names(row[2]), names(optional)));
            }
        }
        for (final String[] row : table("| call | required | optional |")) {
            final String[] choices = row[2].split("(, and|, `payer` or)", 2);
            final String others = (choices.length == 1 ? "" : row[2].substring(choices[0].length())) + row[3]
                + (row[1].contains("find_order") ? "" : " `scope`");
            names(row[1]).forEach(call -> documented.put(call, List.of(names(choices[0]), names(others))));
        }
        for (final Operation operation : Stream.of(Operation.values()).filter(one -> !one.isOfNodes()).toList()) {
            final Fields fields = Fields.of(operation);
            assertEquals(List.of(names(fields, true), names(fields, false)), documented.remove(operation.text()), operation.text());
        }
        assertEquals(List.of(CommandMembers.CLOCK, CommandMembers.ENTRY), List.copyOf(documented.keySet()));
    }

    @Test
    void shouldGiveTheValuesOfEveryMemberAndListEveryFlag() throws IOException {
        final List<String> withValues = table("| field | values |").stream().flatMap(row -> names(row[1]).stream()).toList();
        Stream.of(Operation.values()).filter(one -> !one.isOfNodes()).flatMap(one -> Fields.of(one).list().stream())
            .forEach(field -> assertTrue(withValues.contains(field.text()), field.text()));
        assertEquals(Stream.of(Flag.values()).map(Flag::text).sorted().toList(),
            table("| flag | commands |").stream().flatMap(row -> names(row[1]).stream()).sorted().toList());
    }
}

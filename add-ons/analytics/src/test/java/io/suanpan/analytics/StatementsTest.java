package io.suanpan.analytics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.stream.Seeds;
import io.suanpan.node.cli.VerbException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Splitting of scripts. In the table, ~ is a line break. */
class StatementsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        select 1                     | [select 1]
        select 1;; select~2 ;~       | [select 1, select~2]
        select ';''', "a;b"; x       | [select ';''', "a;b", x]
        select 'a~;b'; -- it's; over | [select 'a~;b']
        /* ; ~ ' */ a; /* b */       | [/* ; ~ ' */ a]
        select $$;$$, $q$ $$; $q$; b | [select $$;$$, $q$ $$; $q$, b]
        select e'\\';''\\'', 1; b    | [select e'\\';''\\'', 1, b]
        select date'\\'; b           | [select date'\\', b]
        select 'open; b              | [select 'open; b]
        -- nothing                   | []
        """)
    void shouldSplitOnlyOutsideOfQuotesAndComments(final String script, final String expected) {
        assertEquals(expected, split(script.replace('~', '\n')).toString().replace('\n', '~'));
    }

    @Test
    void shouldLoseNothingButSemicolonsOfAnyText() {
        final SplittableRandom random = new SplittableRandom(Seeds.next(StatementsTest.class));
        final List<String> pieces = List.of("'", "\"", ";", "$", "$$", "e'", "\\", "\n", "a", "中");
        for (int round = 0; round < 5_000; round++) {
            final String script = random.ints(random.nextInt(12), 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());

            assertEquals(script.replaceAll("[;\n]", ""), String.join("", split(script)).replaceAll("[;\n]", ""), script);
        }
    }

    @Test
    void shouldRefuseAStatementBeyondTheLimit() {
        final VerbException refusal = assertThrows(VerbException.class, () -> split("select '" + "x\n".repeat(Statements.MOST_CHARACTERS)));

        assertTrue(refusal.getMessage().startsWith("a statement has more than 1,048,576 characters"), refusal.getMessage());
    }

    private static List<String> split(final String script) {
        final Statements statements = new Statements();
        final List<String> all = new ArrayList<>();
        script.lines().forEach(line -> all.addAll(statements.add(line)));
        all.addAll(statements.end());
        return all;
    }
}

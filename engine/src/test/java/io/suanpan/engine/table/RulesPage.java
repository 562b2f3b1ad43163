package io.suanpan.engine.table;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Result codes as docs/reference/money-rules.md lists them: the results of each operation (section 12) and the table of codes
 * (section 13). Tests compare them with the tables and with {@link ResultCode}, so that the page stays correct.
 */
public final class RulesPage {
    private static final Path PAGE = Path.of("docs", "reference", "money-rules.md");
    private static final Pattern SECTION = Pattern.compile("(?ms)^## (\\d+)\\. [^\\n]*\\n(.*?)(?=^## |\\z)");
    private static final Pattern LIST = Pattern.compile("(?ms)^- ([a-z_, ]+):(.*?)(?=^\\S|^$|\\z)");
    private static final Pattern RESULT = Pattern.compile("`([a-z0-9_]+)`((?:\\s+\\([^)]+\\))*)");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+) \\| `([a-z0-9_]+)` \\|(.*)\\|$");
    private static final String USES_UP_ID = "(T)";

    private final Map<Integer, String> sections;
    private final String orders;

    private RulesPage(final Map<Integer, String> sections, final String orders) {
        this.orders = orders;
        this.sections = sections;
    }

    /**
     * Row of the table of codes.
     *
     * @param number  as the page has it
     * @param name    as in the text form
     * @param usesUpId whether it is marked (T)
     * @param cells   of the row, from the meaning on
     */
    public record Code(int number, String name, boolean usesUpId, List<String> cells) {}

    /**
     * Reads the page from the docs of this source tree.
     *
     * @return the page
     */
    public static RulesPage read() {
        final Path page = Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent).map(above -> above.resolve(PAGE))
            .filter(Files::exists).findFirst().orElse(PAGE);
        try {
            return new RulesPage(SECTION.matcher(Files.readString(page)).results()
                .collect(Collectors.toMap(section -> Integer.valueOf(section.group(1)), section -> section.group(2))),
                Files.readString(page.resolveSibling("orders.md")));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The table of codes.
     *
     * @return its rows in order
     */
    public List<Code> codes() {
        final List<Code> codes = new ArrayList<>();
        final Matcher row = ROW.matcher(sections.get(13));
        while (row.find()) {
            final List<String> cells = Arrays.stream(row.group(3).split("\\|", -1)).map(String::strip).toList();
            codes.add(new Code(Integer.parseInt(row.group(1)), row.group(2), cells.get(0).equals(USES_UP_ID),
                cells.subList(1, cells.size())));
        }
        return codes;
    }

    /**
     * The results that each operation can have.
     *
     * @return by operation
     */
    public Map<Operation, Set<ResultCode>> results() {
        final Map<Operation, Set<ResultCode>> results = new EnumMap<>(Operation.class);
        LIST.matcher(sections.get(12)).results().forEach(list -> {
            final List<Operation> operations = operations(list.group(1));
            RESULT.matcher(list.group(2)).results().forEach(result -> add(results, operations, result));
        });
        return results;
    }

    /** Results that docs/reference/orders.md names for the calls on orders. */
    public Set<ResultCode> resultsOfOrders() {
        final String text = orders.substring(0, orders.indexOf("## Answers"));
        return Stream.of(ResultCode.values())
            .filter(code -> code != ResultCode.DECLINED && code != ResultCode.HOLD_EXPIRED && text.contains("`" + code.text() + "`"))
            .collect(Collectors.toCollection(() -> EnumSet.noneOf(ResultCode.class)));
    }

    /** The table of states: by the state of an order and the call, the text of its cell. */
    public Map<String, Map<String, String>> states() {
        final List<List<String>> rows = orders.replace("`", "").lines().dropWhile(line -> !line.startsWith("| state | pay_order"))
            .takeWhile(line -> !line.isEmpty()).map(line -> Stream.of(line.split("\\|", 0)).skip(1).map(String::strip).toList()).toList();
        return rows.stream().skip(2).collect(Collectors.toMap(row -> row.get(0),
            row -> IntStream.range(1, row.size()).boxed().collect(Collectors.toMap(rows.get(0)::get, row::get))));
    }

    /** Adds a result to the operations that it names in brackets, or else to all of its list. */
    private static void add(
        final Map<Operation, Set<ResultCode>> results, final List<Operation> operations, final MatchResult result) {
        final ResultCode code = ResultCode.valueOf(result.group(1).toUpperCase(Locale.ROOT));
        final String brackets = result.group(2);
        if (brackets.contains(USES_UP_ID) != code.isTransient()) {
            throw new AssertionError(code.text() + ": (T) or not, the page says otherwise than the code");
        }
        final String names = brackets.replace(USES_UP_ID, "").replaceAll("[()]", "").strip();
        for (final Operation operation : names.isEmpty() ? operations : operations(names)) {
            results.computeIfAbsent(operation, any -> EnumSet.noneOf(ResultCode.class)).add(code);
        }
    }

    private static List<Operation> operations(final String names) {
        return Arrays.stream(names.strip().split(",\\s+", -1))
            .map(name -> Operation.valueOf(name.toUpperCase(Locale.ROOT))).toList();
    }
}

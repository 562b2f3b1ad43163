import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The two tables of Java types in docs/reference/api.md. Names of types are binary names, with {@code $} before a nested one. */
final class ApiPage {
    private static final Pattern ROW = Pattern.compile("\\| `(io\\.suanpan[a-z0-9.]*)(\\.[A-Z]\\w*)?` \\| (.*) \\|");
    private static final Pattern NAME = Pattern.compile("`(\\w+)`");

    /** Packages whose public types are all API. */
    final Set<String> packages = new TreeSet<>();
    /** API types of the other packages. */
    final Set<String> types = new TreeSet<>();
    /** Internal types in signatures of the API, with their methods that stay. */
    final Map<String, Set<String>> handles = new TreeMap<>();

    /** Reads pages as one. */
    ApiPage(final List<Path> pages) throws IOException {
        for (final Path page : pages) {
            Files.readAllLines(page).stream().map(ROW::matcher).filter(Matcher::matches).forEach(this::add);
        }
    }

    static String packageOf(final String type) {
        return type.substring(0, type.lastIndexOf('.'));
    }

    boolean isApi(final String type) {
        return packages.contains(packageOf(type)) || types.contains(type.split("\\$", -1)[0]);
    }

    private void add(final Matcher row) {
        final List<String> names = NAME.matcher(row.group(3)).results().map(name -> name.group(1)).toList();
        if (row.group(2) != null) {
            handles.computeIfAbsent(row.group(1) + row.group(2), type -> new TreeSet<>()).addAll(names);
        } else if (row.group(3).equals("all")) {
            packages.add(row.group(1));
        } else {
            names.forEach(name -> types.add(row.group(1) + "." + name));
        }
    }
}

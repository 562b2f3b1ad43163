package io.suanpan.benchmarks;

import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Refuses each removed option of {@code bench} with the name of its successor. Stateless. */
final class RemovedOptions implements IParameterPreprocessor {
    /** Regular expressions for an option and the word after it, each with the user's next step. */
    private static final Map<String, String> SUCCESSORS = Map.ofEntries(
        Map.entry("--scenario .*", "every run sends orders; remove the option, and choose the calls with --mix"),
        Map.entry("--orders .*", "use --calls N, and --mix pay=1 for new payments alone"),
        Map.entry("--payments .*", "use --rate"),
        Map.entry("--(statements|postings|reconcile|settle) .*", "use --night"),
        Map.entry("--past .*", "use --mix with refund-old and read-old; the default mix has both"),
        Map.entry("--snapshot(-rate|-copied)? .*", "use --tail for a standalone node, or --cluster-snapshot"),
        Map.entry("compare .*", "use --against"),
        Map.entry("--engine hashmap", "use --against, or --beside for other databases"),
        Map.entry("--durability memory", "use --durability process, or --against with --only ledger"),
        Map.entry("--(history|hot-share) .*", "every run has a history and a hot fee account; remove the option"),
        Map.entry("--(threading|idle|ring|entry) .*", "put the node's setting into the file of --config"),
        Map.entry("--force-delay .*", "use --data on the slower disk, or suanpan plan --force"),
        Map.entry("--(together|ipc|no-member-journals) .*", "use --members alone, which starts real members"),
        Map.entry("--(via|cluster) (--.*)?", "without a value, use --suite or --beside"));

    @Override
    public boolean preprocess(final Stack<String> words, final CommandSpec command, final ArgSpec none, final Map<String, Object> info) {
        final List<String> line = words.reversed().stream().flatMap(word -> Stream.of(word.split("(?<=^--[a-z-]{1,30})=", 2))).toList();
        for (int i = 0; i < line.size(); i++) {
            final String word = line.get(i);
            final String pair = word + ' ' + (i + 1 < line.size() ? line.get(i + 1) : "");
            for (final Map.Entry<String, String> removed : SUCCESSORS.entrySet()) {
                if ((i == 0 || word.startsWith("--")) && pair.matches(removed.getKey())) {
                    throw new ParameterException(command.commandLine(),
                        (removed.getKey().contains(".*") ? word : pair) + " was removed: " + removed.getValue());
                }
            }
        }
        return false;
    }
}

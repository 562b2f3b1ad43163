package io.suanpan.benchmarks.released;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Writes the lists of what the build on the class path offers. {@code .ci/checks/record-surface} runs it on a released build. */
final class Recorder {
    private Recorder() {}

    /**
     * Records a build.
     *
     * @param args its commit, an empty directory for temporary files, and the names of the surveys
     */
    public static void main(final String[] args) throws Exception {
        final Path lists = Files.createDirectories(Survey.RELEASED.resolve(args[0]));
        final Path work = Path.of(args[1]);
        Files.write(lists.resolve("settings.conf"), Declarations.settings());
        Files.write(lists.resolve("choices.conf"), Declarations.choices(work));
        Declarations.survey().write(lists.resolve("declared.tsv"));
        Files.write(lists.resolve("rules.txt"), Declarations.ruleChanges(Integer.MAX_VALUE));
        for (final String name : List.of(args).subList(2, args.length)) {
            try (Survey survey = new Survey(Files.createDirectory(work.resolve(name)))) {
                if (name.equals("next-day")) {
                    survey.unpack(lists);
                }
                survey.run(name).write(lists.resolve(name + ".tsv"));
                survey.skipped().forEach(step -> System.out.println("not offered: " + step));
                if (name.equals("office")) {
                    survey.pack(lists);
                }
            }
        }
        for (final String name : List.of("export.csv", "export.ndjson", "statement.csv", "corrections.ndjson")) {
            final Path written = work.resolve("standalone").resolve(name);
            if (Files.exists(written)) {
                Files.copy(written, lists.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}

package io.suanpan.benchmarks.report;

import io.suanpan.text.Html;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the pages that list all reports, from the contents of their folders. */
final class ReportIndex {
    static final String PAGE = "index.html";

    private static final String TITLE = "Performance reports";
    private static final String HEAD = """
        # Performance reports

        One folder a run, made by `suanpan bench --report perf-reports`; this page is written anew with each. A figure that the
        documentation claims links to the folder that holds it. Runs that failed their own checks stay here, marked INVALID.

        | report | commit | machine | result |
        |---|---|---|---|
        """;

    private ReportIndex() {}

    static void write(final Path root) throws IOException {
        final List<Results> all = new ArrayList<>();
        for (final Path folder : folders(root)) {
            all.add(Results.read(folder));
        }
        replace(root.resolve("README.md"), "# " + TITLE, HEAD + all.stream().map(ReportIndex::row).collect(Collectors.joining()));
        replace(root.resolve(PAGE), "<h1>" + TITLE, page(root, all));
    }

    /** Lists the report folders, newest first. */
    static List<Path> folders(final Path root) throws IOException {
        try (Stream<Path> folders = Files.list(root)) {
            return folders.filter(folder -> Files.isReadable(folder.resolve(ReportFolder.RESULTS)))
                .sorted(Comparator.comparing(Path::getFileName, Comparator.reverseOrder())).toList();
        }
    }

    /** Replaces only an index: {@code --report .} must not destroy the README of a project. */
    private static void replace(final Path file, final String heading, final String content) throws IOException {
        if (!Files.exists(file) || Files.readString(file).contains(heading)) {
            Files.writeString(file, content);
        }
    }

    private static String row(final Results results) {
        return "| [" + results.title() + "](" + results.title() + "/" + ReportFolder.REPORT + ") | " + results.environment().get("suanpan")
            + " | " + results.machine() + " | " + results.headline() + " |\n";
    }

    private static String page(final Path root, final List<Results> all) {
        final Html page = new Html("Suanpan: " + TITLE, HtmlReport.STYLE).add("h1", TITLE);
        page.markupTable("rows", List.of("report", "result", "version", "machine"), all.stream().map(results -> {
            final String title = Html.escape(results.title());
            final boolean hasPage = Files.exists(root.resolve(results.title()).resolve(ReportFolder.PAGE));
            return List.of("<a href='./" + title + "/" + (hasPage ? ReportFolder.PAGE : ReportFolder.REPORT) + "'>" + title + "</a>",
                Html.escape(results.headline()), Html.escape(results.environment().getOrDefault("suanpan", "")),
                Html.escape(results.machine()));
        }));
        return page.finish();
    }
}

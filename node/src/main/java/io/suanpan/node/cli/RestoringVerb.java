package io.suanpan.node.cli;

import io.suanpan.backoffice.restore.LostPart;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.archive.ArchiveEnd;
import io.suanpan.node.backup.FetchDirectory;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.restore.Restore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Options, checks and report that {@code restore} and {@code promote} share. */
abstract class RestoringVerb extends Verb {
    private static final Duration PROBE = Duration.ofSeconds(5);

    @Option(names = "--data", paramLabel = "DIR", description = "Data directory of the node (default: ./data).")
    private Path data;

    @Option(names = "--config", paramLabel = "FILE", description = "Settings file of the node (HOCON), if it has one.")
    private Path config;

    @Option(names = "--archive", paramLabel = "DIR", description = "Archive of the lost journal (default: journal.archive-to).")
    private Path archive;

    @Option(names = "--events", paramLabel = "FILE", arity = "1..*", description = "Saved events of a feed.")
    private List<Path> events = new ArrayList<>();

    @Option(names = "--requests", paramLabel = "FILE", arity = "1..*",
        description = "Saved requests with their answers: {\"request\":...,\"answer\":...} in each line.")
    private List<Path> requests = new ArrayList<>();

    @Option(names = "--nodes", paramLabel = "URL", split = ",",
        description = "HTTP addresses of the lost nodes. The restore refuses to run if one of them still answers. "
            + "A restored cluster keeps calling them, so that they refuse payments if they come back.")
    private List<URI> nodes = new ArrayList<>();

    @Option(names = "--before", order = Verb.RARE, paramLabel = "T", description = "Skip the events and requests from this time on.")
    private String before;

    @Option(names = "--incomplete", order = Verb.RARE,
        description = "Use this if the saved requests lack some commands. The restore then compares results, amounts and fees, but not "
            + "balances. Declined commands stay declined.")
    private boolean isIncomplete;

    @Option(names = "--without-archive", order = Verb.RARE, description = "Do not replay journal.archive-to.")
    private boolean withoutArchive;

    /** Checks the options, and that the lost nodes are silent. */
    final Restore prepare() throws IOException {
        final NodeSettings settings = NodeSettings.of(config);
        Stream.concat(events.stream(), requests.stream()).filter(file -> !Files.isReadable(file) || FileLookup.isDirectory(file))
            .findFirst()
            .ifPresent(file -> {
                throw VerbException.badInput(file + ": is no file that can be read");
            });
        final LostPart lost = new LostPart(events, requests, before == null ? Long.MAX_VALUE : TimeText.nanoseconds("--before", before),
            isIncomplete);
        final Path archived = archive(settings);
        for (final URI node : nodes) {
            if (NodeClient.isListening(node, PROBE)) {
                throw VerbException.failed(node + " still runs, and two sets of books would pay the same money. Stop it for good", null);
            }
        }
        final Path directory = data == null ? settings.data() : data;
        new FetchDirectory(directory).install();
        return new Restore(settings, directory, archived, lost, nodes, this::progress);
    }

    final boolean namesNodes() {
        return !nodes.isEmpty();
    }

    final int report(final Restore.Result result) {
        out().println("source    " + result.source());
        out().printf(Locale.ROOT, "archive   %,d sequences%n", result.archived());
        out().printf(Locale.ROOT, "files     %,d commands%n", result.replayed().commands());
        out().printf(Locale.ROOT, "books     end at %s, book date %s, rules %d, digest %016x%n%nLeft to do:%n", result.end().describe(),
            result.bookDate() == 0 ? "none" : LocalDate.ofEpochDay(result.bookDate()), result.rules().number(), result.digest());
        leftToDo(result).forEach(step -> out().println("- " + step));
        return ExitCode.OK;
    }

    private Path archive(final NodeSettings settings) {
        if (withoutArchive && archive != null) {
            throw usage("--archive and --without-archive cannot be combined");
        }
        final Path named = archive != null || withoutArchive ? archive : settings.archiveTo();
        if (named != null && !FileLookup.isDirectory(named)) {
            throw usage("the archive " + named + " is no directory. Name it with --archive, or use --without-archive");
        }
        return named == null || (archive == null && ArchiveEnd.of(named).sequence() == 0) ? null : named;
    }

    private List<String> leftToDo(final Restore.Result result) {
        final boolean closes = result.rules().has(RuleChange.IDENTITY);
        final List<String> steps = new ArrayList<>();
        steps.add("If anything was answered after that end, run this command again with its --events or --requests, before any start.");
        steps.addAll(result.replayed().gaps());
        if (result.lostRecords() > 0) {
            steps.add("NOT COMPLETE: the backup lacks records 1 to " + result.lostRecords() + ", so commands that need them answer "
                + "recall_needed. Run suanpan history rebuild with the archive, or restore an older backup.");
        }
        if (result.first() > 1) {
            steps.add("The journal begins at sequence " + result.first() + ". Keep an archive or journal with the earlier commands: export,"
                + " statement and audit need it.");
        }
        if (!closes) {
            steps.add("STOP ALL CLIENTS FIRST: these rules have no read-only state, so the node takes payments as soon as it starts.");
        }
        if (!result.rules().has(RuleChange.CLOSED_BOOKS_KEEP_HOLDS)) {
            steps.add("Make sure that no capture is missing: under these rules, holds that are due expire as soon as the node starts.");
        }
        if (result.isMember() && nodes.isEmpty()) {
            steps.add("If the old members are on other machines, run this command again with their HTTP addresses in --nodes. Otherwise"
                + " they can come back, and pay the same money.");
        }
        steps.add(result.isMember() ? "Copy the data directory to each other member, and then start all of them." : "Start the node.");
        steps.add("Check suanpan keys list, and revoke again the keys that were revoked after the end of the backup and the archive.");
        if (closes) {
            steps.add("Open the books: suanpan restore open");
        }
        steps.add("For each settlement plan, name the newest file that the bank has: suanpan settle --after-restore D");
        steps.add("Start each feed once with --restart --from now --once. Then restart feeds and gateways.");
        return steps;
    }
}

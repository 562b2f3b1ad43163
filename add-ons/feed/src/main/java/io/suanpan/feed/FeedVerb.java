package io.suanpan.feed;

import io.suanpan.access.Tls;
import io.suanpan.backoffice.events.SavedReplays;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.feed.format.Cursor;
import io.suanpan.feed.sink.CursorFile;
import io.suanpan.feed.sink.KafkaSettings;
import io.suanpan.feed.sink.KafkaSink;
import io.suanpan.feed.sink.RefusedEvents;
import io.suanpan.feed.sink.Sink;
import io.suanpan.feed.sink.StreamSink;
import io.suanpan.feed.sink.WebhookClient;
import io.suanpan.feed.sink.WebhookHeaders;
import io.suanpan.feed.sink.WebhookSigner;
import io.suanpan.feed.sink.WebhookSink;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.JournalChoice;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.serve.ShutdownSignal;
import io.suanpan.standalone.notes.FeedNote;
import io.suanpan.standalone.notes.FeedNotes;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan feed}: follows the journal of a node, and delivers its events. */
@Command(name = "feed", description = "Sends each payment as an event to Kafka, a webhook or standard output. Runs beside a node.",
    footer = {"", "A webhook needs its secret in SUANPAN_WEBHOOK_SECRET.", "Guide: docs/integrate/feed.md"})
public final class FeedVerb extends Verb {
    private static final int MOST_BATCH = 10_000;
    private static final int MOST_HEARTBEAT_S = 86_400;
    /** Three times the pause between two cursors of a quiet feed. */
    private static final int LEAST_PATIENCE_S = 30;
    /** A waiting feed reports its progress ten times in this span, and must not look late. */
    private static final int MOST_PATIENCE_S = 600;

    @Mixin
    private JournalChoice journal;

    @Option(names = "--to", required = true, paramLabel = "URL|-",
        description = "kafka://HOST:PORT/TOPIC, https://HOST/PATH, or - for standard output.")
    private String to;

    @Option(names = "--from", paramLabel = "START", defaultValue = "beginning",
        description = "Where a feed starts if it has no cursor yet: beginning (default), now, a book date, or the id of the last event "
            + "that the receiver has.")
    private String from;

    @Option(names = "--once", description = "Exit when all events in the journal are delivered.")
    private boolean isOnce;

    @Option(names = "--declines", description = "Also send declined payments.")
    private boolean hasDeclines;

    @Option(names = "--only", paramLabel = "KIND", split = ",",
        description = "Send only the events with one of these values in order_event, such as payment,capture.")
    private List<String> only = new ArrayList<>();

    @Option(names = "--name", paramLabel = "NAME",
        description = "Name in metrics and in DIR/feeds (default: the topic, or webhook). Standard output keeps a cursor only with a name.")
    private String name;

    @Option(names = "--kafka-config", paramLabel = "FILE", description = "Properties of Kafka's clients, such as those for TLS and SASL.")
    private Path kafkaConfig;

    @Option(names = "--state", order = RARE, paramLabel = "DIR",
        description = "Directory of the feed's snapshot, and of its cursor unless Kafka has that (default: DIR/feeds/NAME).")
    private Path state;

    @Option(names = "--restart", order = RARE, description = "Ignore the cursor, and begin at --from. Use it for one start only.")
    private boolean forgets;

    @Option(names = "--heartbeat", order = RARE, paramLabel = "SECONDS", defaultValue = "10",
        description = "Time between two heartbeats (default: 10); 0 disables them. --once sends none.")
    private int heartbeatS;

    @Option(names = "--patience", order = RARE, paramLabel = "SECONDS", defaultValue = "30",
        description = "A feed that was fenced out of Kafka takes over when the active feed has stalled for this long (default: 30).")
    private int patienceS;

    @Option(names = "--headers", order = RARE, paramLabel = "FILE",
        description = "File with additional headers for a webhook, such as Authorization: one NAME: VALUE in each line.")
    private Path headers;

    @Option(names = "--batch", order = RARE, paramLabel = "N", description = "Send events to a webhook in JSON arrays of up to N events.")
    private Integer batch;

    @Option(names = "--set-aside", order = RARE, paramLabel = "ID", split = ",",
        description = "If the webhook rejects this event, save it in a dead-letter file and continue with the next event.")
    private List<String> toSetAside = new ArrayList<>();

    @Option(names = "--trust", order = RARE, paramLabel = "FILE",
        description = "Trusted certificates of the webhook, or of its certificate authority (PEM).")
    private Path trust;

    @Option(names = "--insecure", order = RARE, description = "Allow Kafka or a webhook without TLS on another machine.")
    private boolean isInsecure;

    private final OutputStream standardOutput;
    private final String secrets;
    private final ShutdownSignal stop;
    private final boolean handlesSignals;
    private Progress progress;

    /** Creates the verb of this process. */
    public FeedVerb() {
        this(new FileOutputStream(FileDescriptor.out), System.getenv(WebhookSigner.VARIABLE), new ShutdownSignal(), true);
    }

    FeedVerb(final OutputStream standardOutput, final String secrets, final ShutdownSignal stop, final boolean handlesSignals) {
        this.standardOutput = standardOutput;
        this.secrets = secrets;
        this.stop = stop;
        this.handlesSignals = handlesSignals;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        require(heartbeatS >= 0 && heartbeatS <= MOST_HEARTBEAT_S, "--heartbeat: must be 0 to " + MOST_HEARTBEAT_S);
        require(patienceS >= LEAST_PATIENCE_S && patienceS <= MOST_PATIENCE_S,
            "--patience: must be " + LEAST_PATIENCE_S + " to " + MOST_PATIENCE_S);
        require(name == null || FeedNote.NAME.matcher(name).matches(), "--name: must have only letters, digits, '.', '_' and '-'");
        final Feed.Settings settings = new Feed.Settings(Start.parse(from), forgets, isOnce, Selection.of(only, hasDeclines),
            isOnce ? 0 : TimeUnit.SECONDS.toNanos(heartbeatS), TimeUnit.SECONDS.toMillis(patienceS));
        final JournalFiles files = journal.files();
        final FeedNotes notes = new FeedNotes(files.directory());
        final Sink sink = sink(notes);
        progress = new Progress(notes, name);
        final Path directory = directory(notes);
        try (FileChannel lock = directory == null ? null : lockFile(directory); Source source = new Source(files, !isOnce)) {
            requireAlone(lock, directory);
            run(new Feed(settings, source, directory == null ? null : new SavedReplays(directory), progress, stop), sink);
            return ExitCode.OK;
        } catch (final FileSystemException e) {
            throw VerbException.failed(e + ". Run the feed as the node's user", e);
        }
    }

    private void run(final Feed feed, final Sink sink) throws IOException, InterruptedException {
        try {
            if (!feed.start(sink)) {
                sink.close();
                return;
            }
        } catch (final IOException | InterruptedException | RuntimeException e) {
            sink.close();
            throw e;
        }
        int exitCode = ExitCode.FAILED;
        try {
            if (handlesSignals) {
                stop.install();
            }
            feed.follow(sink);
            exitCode = ExitCode.OK;
        } finally {
            stop.finish(exitCode);
        }
    }

    /** Creates the sink, which connects later. It gives the feed its default name. */
    private Sink sink(final FeedNotes notes) throws IOException {
        final boolean isKafka = to.startsWith("kafka:");
        final boolean isWebhook = to.startsWith("https:") || to.startsWith("http:");
        require(isKafka || isWebhook || to.equals("-"), "--to: must be " + KafkaSettings.FORM + ", https://HOST/PATH or -");
        require(isKafka || kafkaConfig == null, "--kafka-config: is only for --to kafka://");
        require(isWebhook || (batch == null && trust == null), "--batch and --trust: are only for webhooks");
        require(isWebhook || isKafka || !isInsecure, "--insecure: is only for Kafka and webhooks");
        require(isWebhook || headers == null, "--headers: is only for webhooks");
        require(isWebhook || toSetAside.isEmpty(), "--set-aside: is only for webhooks");
        require(toSetAside.stream().allMatch(id -> Cursor.parse(id) != null), "--set-aside: must be the id of an event, as in the log");
        try {
            if (isKafka) {
                final KafkaSettings kafka = KafkaSettings.of(to, kafkaConfig);
                require(isInsecure || !kafka.isExposed(), "--to: anybody on the network could read these payments."
                    + " Set security.protocol=SSL or SASL_SSL in --kafka-config, or add --insecure");
                name = name == null ? kafka.topic() : name;
                return new KafkaSink(kafka, directory(notes));
            }
            name = name == null && isWebhook ? "webhook" : name;
            require(name != null || state == null, "--state: needs --name");
            final CursorFile cursor = new CursorFile(directory(notes), to);
            return isWebhook ? webhook(cursor, directory(notes)) : new StreamSink(standardOutput, cursor);
        } catch (final IllegalArgumentException e) {
            throw VerbException.badInput(e.getMessage());
        }
    }

    private Sink webhook(final CursorFile cursor, final Path directory) throws IOException {
        require(batch == null || (batch >= 1 && batch <= MOST_BATCH), "--batch: must be 1 to " + MOST_BATCH);
        final URI url = WebhookSink.address(to, isInsecure);
        final WebhookClient client = new WebhookClient(url, new WebhookSigner(secrets), new WebhookHeaders(headers),
            trust == null ? null : Tls.trusting(trust));
        return new WebhookSink(client, batch == null ? 0 : batch, cursor,
            new RefusedEvents(directory, toSetAside, events -> progress.onRefused(events)));
    }

    /** Directory of the feed's own files; null = it keeps none. */
    private Path directory(final FeedNotes notes) {
        return state != null || name == null ? state : notes.directory(name);
    }

    private static FileChannel lockFile(final Path directory) throws IOException {
        return FileChannel.open(DurableFiles.createDirectories(directory).resolve("lock"), StandardOpenOption.CREATE,
            StandardOpenOption.WRITE);
    }

    private static void requireAlone(final FileChannel lock, final Path directory) throws IOException {
        try {
            if (lock == null || lock.tryLock() != null) {
                return;
            }
        } catch (final OverlappingFileLockException e) {
            // This process has it.
        }
        throw VerbException.failed("another feed uses " + directory + ". Stop it, or give this one another --name", null);
    }

    private static void require(final boolean holds, final String rule) {
        if (!holds) {
            throw VerbException.badInput(rule);
        }
    }
}

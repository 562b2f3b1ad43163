package io.suanpan.backoffice.restore;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.suanpan.backoffice.sort.SortedLines;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputFile;
import io.suanpan.journal.JournalProgress;
import io.suanpan.text.JsonBytes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes in users' files that some books lack, in the order of their time, each once. It sorts them on disk. */
final class SavedFiles implements Closeable {
    private static final long SORT_BYTES = 32L << 20;
    private static final Set<String> READS = Stream.of(Operation.values()).filter(operation -> operation.isRead()).map(Operation::text)
        .collect(Collectors.toSet());
    /** Only a lookup answers {@code declined}; in other answers it is a gateway's own word. */
    private static final Set<String> RESULTS = Stream.of(ResultCode.values()).filter(code -> code != ResultCode.DECLINED)
        .map(ResultCode::text).collect(Collectors.toSet());
    private static final Pattern EVENT_ID = Pattern.compile("([0-9a-f]{16})-[0-9a-f_-]+");

    /** Ids of the attempts before those that have succeeded. */
    final Set<Id128> earlierAttempts = new HashSet<>();
    /** Book dates whose day-cuts the files have. */
    final Set<String> cutDates = new HashSet<>();
    /** Last time at which an answer shows each book date. */
    final Map<String, Long> lastNsOfDate = new HashMap<>();
    /** Last time at which an event shows that the books had no date yet. */
    long lastUndatedNs;
    /** Times of all events, also of those that the books have. */
    final LongSummaryStatistics eventsNs = new LongSummaryStatistics();
    /** True if the files reach back to the end of the books. */
    boolean overlaps;
    boolean hasDeclines;
    long lastExpiryNs;
    final Unanswered unanswered = new Unanswered();

    private final Ledger books;
    private final long beforeNs;
    private final SortedLines lines;
    private final JsonBytes json = new JsonBytes(1_024);
    private final ParsedChain parsed = new ParsedChain();
    private Saved last;
    private Saved ahead;
    private long takenBytes;
    /** Time of the last answer that was read in the current file; 0 = none. */
    private long answeredNs;
    /** Answers that only show an order. */
    private final List<Saved> lookups = new ArrayList<>();

    /** Creates an empty set, for books that do not change before {@link #sort}. It takes only the changes before a time. */
    SavedFiles(final Ledger books, final long beforeNs, final Path scratch) {
        this.books = books;
        this.beforeNs = beforeNs;
        lines = new SortedLines(scratch, SORT_BYTES);
    }

    /** Reads JSON objects that follow each other, or arrays of them. */
    void read(final Path file, final boolean areEvents, final JournalProgress progress) throws IOException {
        try (InputFile input = InputFile.openJson(file); JsonParser parser = JsonValue.FACTORY.createParser(input.reader())) {
            int line = 0;
            answeredNs = 0;
            try {
                for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                    if (token != JsonToken.START_ARRAY && token != JsonToken.END_ARRAY) {
                        line = parser.currentTokenLocation().getLineNr();
                        add(JsonValue.read(parser), areEvents, input.name() + ": line " + line);
                        progress.onProgress(lines.count(), books.sequence(), input.bytes(), input.totalBytes());
                    }
                }
            } catch (final JsonProcessingException e) {
                throw new BadInputException(input.name(), parser.currentLocation().getLineNr(),
                    "is not JSON, or has a field twice. If a crash has cut the last line off, remove that line");
            } catch (final IllegalArgumentException | DateTimeException e) {
                throw new BadInputException(input.name(), line, e.getMessage());
            }
            if (line == 0) {
                throw new BadInputException(input.name() + ": is empty. Check that it was copied whole, or leave it out");
            }
        }
    }

    /** Ends the reading. */
    void sort() throws IOException {
        lines.sort("sorting", (task, rows, part, whole) -> {});
        if (!unanswered.isEmpty()) {
            lookups.forEach(unanswered::learn);
            for (String line = lines.next(); line != null; line = lines.next()) {
                unanswered.learn(Saved.of(line));
            }
            unanswered.conclude();
            lines.rewind();
        }
        ahead = take();
    }

    /** Next change; null = there is none. */
    Saved next() throws IOException {
        while (ahead != null) {
            final Saved saved = ahead;
            ahead = take();
            if ((last == null || !saved.repeats(last)) && (ahead == null || !saved.repeatsLater(ahead))) {
                last = saved;
                return saved;
            }
        }
        return null;
    }

    /** Reports how much {@link #next} has returned. */
    void report(final JournalProgress progress) {
        progress.onProgress(0, books.sequence(), takenBytes, lines.bytes());
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }

    private Saved take() throws IOException {
        final String line = lines.next();
        takenBytes += line == null ? 0 : line.length() + 1;
        return line == null ? null : Saved.of(line);
    }

    private void add(final JsonValue value, final boolean isEvent, final String place) throws IOException {
        if (isEvent) {
            addEvent(value, place);
        } else {
            addExchange(value, place);
        }
    }

    private void addEvent(final JsonValue event, final String place) throws IOException {
        final java.util.regex.Matcher id = EVENT_ID.matcher(event.at("id").text());
        require(id.matches() && event.has("type"), "is no event of suanpan feed. Name files of requests with --requests");
        if (books.lineage().isForeign(HexFormat.fromHexDigitsToLong(id.group(1)))) {
            throw new IllegalArgumentException("is an event of ledger " + id.group(1) + ", but the backup is of "
                + books.lineage().describe() + ". Name this ledger's own events");
        }
        final long timestamp = event.number(Saved.TIMESTAMP);
        final long sequence = event.number("sequence");
        eventsNs.accept(timestamp);
        final boolean isDecline = event.has(Saved.RESULT) && !FirstOutcomes.isRepeat(event);
        hasDeclines |= isDecline;
        if (event.is("type", "hold_expired")) {
            lastExpiryNs = timestamp < beforeNs ? Math.max(lastExpiryNs, timestamp) : lastExpiryNs;
        } else if (isLost(timestamp, sequence) && !event.is("type", "heartbeat") && (!isDecline || Saved.usesUpId(event))) {
            final JsonValue request = event.at("request");
            require(!request.at("commands").items().isEmpty(), "the event has no request, so it cannot be applied again. Save whole "
                + "events, from a feed of this release or a later one");
            if (!event.has(Saved.BOOK_DATE)) {
                lastUndatedNs = Math.max(lastUndatedNs, timestamp);
            }
            keep(new Saved(Saved.Source.EVENT, place, timestamp, sequence, author(request), request.at("commands").items(),
                List.of(event)));
        }
    }

    private void addExchange(final JsonValue exchange, final String place) throws IOException {
        require(exchange.members().containsKey("request") && exchange.members().containsKey("answer"),
            "must be an object with the fields request and answer. Name files of events with --events");
        final JsonValue answer = body(exchange.at("answer"));
        final List<JsonValue> commands = withRoute(body(exchange.at("request")), answer).asList();
        if (answer.equals(JsonValue.NULL) || (answer.has("status") && !answer.has(Saved.RESULT))) { // none, or an error of HTTP
            addUnanswered(commands, author(exchange), place);
            return;
        }
        final List<JsonValue> answers = answer.asList();
        require(!commands.contains(JsonValue.NULL), "request: is empty. Save requests as they were sent");
        require(answers.size() == commands.size(), "the answer must have one result for each command of the request");
        int first = 0;
        for (int i = 0; i < commands.size(); i++) {
            if (i == first && READS.contains(commands.get(i).at("op").text())) {
                addRead(commands.get(i), answers.get(i), place);
                first++;
            } else if (i == commands.size() - 1 || !Saved.isLinked(commands.get(i))) {
                addChain(commands.subList(first, i + 1), answers.subList(first, i + 1), author(exchange),
                    commands.size() == 1 ? place : place + ", command " + (first + 1));
                first = i + 1;
            }
        }
    }

    private void addRead(final JsonValue read, final JsonValue answer, final String place) {
        if (read.is("op", Operation.LOOKUP_ORDER.text()) && answer.has(Saved.TIMESTAMP)) {
            final Saved lookup = new Saved(Saved.Source.ANSWER, place, timestamp(answer), 0, 0, List.of(read), List.of(answer));
            if (lookup.timestamp() < beforeNs && unanswered.concerns(lookup)) {
                lookups.add(lookup);
            }
        }
    }

    private static long timestamp(final JsonValue answer) {
        final String time = answer.at(Saved.TIMESTAMP).text();
        return time.contains("T") ? nanoseconds(time) : answer.number(Saved.TIMESTAMP);
    }

    /** Of the routes, only that of a new order has the whole call in its body. */
    private void addUnanswered(final List<JsonValue> commands, final int author, final String place) {
        final List<JsonValue> chain = new ArrayList<>();
        for (final JsonValue command : commands) {
            final boolean isPayment = !command.has("op") && (command.has("payer") || command.has("payers"));
            if (!READS.contains(command.at("op").text()) && !command.is("dry_run", "true")) {
                chain.add(isPayment ? command.with("op", JsonValue.parse('"' + Operation.PAY_ORDER.text() + '"')) : command);
            }
            if (!chain.isEmpty() && !Saved.isLinked(command)) {
                unanswered.add(new Saved(Saved.Source.ANSWER, place, answeredNs, 0, author, List.copyOf(chain), List.of()));
                chain.clear();
            }
        }
    }

    private void addChain(final List<JsonValue> chain, final List<JsonValue> results, final int author, final String place)
        throws IOException {
        final int[] changes = IntStream.range(0, chain.size()).filter(i -> !READS.contains(chain.get(i).at("op").text())).toArray();
        final List<JsonValue> commands = IntStream.of(changes).mapToObj(chain::get).toList();
        final List<JsonValue> answers = IntStream.of(changes).mapToObj(results::get).toList();
        require(answers.stream().allMatch(answer -> RESULTS.contains(answer.at(Saved.RESULT).text())),
            "result: is missing in the answer, or is no result code. Save answers as the node has sent them");
        final boolean isRepeat = answers.stream().allMatch(answer -> answer.is(Saved.RESULT, ResultCode.EXISTS.text()))
            || (answers.size() == 1 && answers.get(0).is("replayed", "true") && commands.get(0).has("channel_number")
                && !Saved.usesUpId(answers.get(0))); // the repeat of an event that was undone can add that number
        final boolean isChange = isRepeat || answers.stream().allMatch(answer -> answer.is(Saved.RESULT, ResultCode.OK.text()))
            || answers.stream().anyMatch(Saved::usesUpId);
        if (!isChange || Stream.concat(chain.stream(), results.stream()).anyMatch(each -> each.is("dry_run", "true"))) {
            return;
        }
        final JsonValue first = answers.get(0);
        final long timestamp = timestamp(first);
        final long sequence = first.has("sequence") ? first.number("sequence") : 0;
        answeredNs = isRepeat && !Saved.isCall(first) ? answeredNs : timestamp;
        if ((!isRepeat || timestamp > books.timestamp()) && isLost(timestamp, sequence)) {
            first.at(Saved.LEGS).items().forEach(leg -> lastNsOfDate.merge(leg.at(Saved.BOOK_DATE).text(), timestamp, Math::max));
            final Saved saved = new Saved(isRepeat ? Saved.Source.REPEAT : Saved.Source.ANSWER, place, timestamp, sequence, author,
                commands, answers);
            keep(saved);
            if (isRepeat && Saved.isCall(first)) {
                unanswered.addRepeat(saved);
            }
        }
    }

    /** A node that has run on the backup has moved its time on, so the time alone would pass over what it has lost. */
    private boolean isLost(final long timestamp, final long sequence) {
        final Lineage lineage = books.lineage();
        final boolean isPast = timestamp <= books.timestamp();
        require(!isPast || (timestamp < lineage.epoch() ? !lineage.isClosed() || timestamp <= lineage.keptTimestamp()
            : sequence <= books.sequence()),
            "the backup lacks this, but has later commands. Check its timestamp, and restore a backup on which no node has run");
        overlaps |= isPast || sequence == books.sequence() + 1;
        return !isPast && timestamp < beforeNs;
    }

    private void keep(final Saved saved) throws IOException {
        require(saved.chain().isEmpty() || saved.chain().size() == 2, "chain: must have two sequences");
        for (final JsonValue command : saved.commands()) {
            if (!saved.isDeclined() && (command.has("previous_id") || command.has("attempt")
                || (command.has("reference") && (command.has("hold_id") || command.has("original_id"))))) {
                parsed.parse(List.of(command));
                earlierAttempts.addAll(parsed.earlierAttempts());
            }
            if (command.is("op", Operation.DAY_CUT.text()) && !saved.isDeclined()) {
                cutDates.add(command.at(Saved.BOOK_DATE).text());
            }
        }
        lines.add(saved.line(lines.count(), json));
    }

    private static long nanoseconds(final String time) {
        return TimeUnit.NANOSECONDS.convert(Duration.between(Instant.EPOCH, OffsetDateTime.parse(time).toInstant()));
    }

    /** Makes a command of the body of a route under /v1/orders, which can be empty. The answer repeats what the path has said. */
    private static JsonValue withRoute(final JsonValue body, final JsonValue answer) {
        if (!Saved.isCall(answer) || body.has("op") || body.token() == JsonToken.START_ARRAY) {
            return body;
        }
        final Map<String, JsonValue> members = new LinkedHashMap<>();
        Stream.of("op", "scope", "order_number", "number").filter(answer::has).forEach(name -> members.put(name, answer.at(name)));
        members.putAll(body.members());
        return new JsonValue(JsonToken.START_OBJECT, "", members, List.of());
    }

    /** Loggers often write a body as a string. */
    private static JsonValue body(final JsonValue value) {
        return value.token() == JsonToken.VALUE_STRING ? JsonValue.parse(value.text()) : value;
    }

    private static int author(final JsonValue sender) {
        final long key = sender.has("key") ? sender.number("key") : 0;
        require(key <= KeyFrames.KEY, "key: must be the number of a key, see suanpan keys list");
        return (int) key | (key != 0 && sender.is("operator", "true") ? KeyFrames.OPERATOR : 0);
    }

    private static void require(final boolean condition, final String fault) {
        if (!condition) {
            throw new IllegalArgumentException(fault);
        }
    }
}

package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Account;
import io.suanpan.client.Balances;
import io.suanpan.client.Batch;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Request;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.client.UnansweredException;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.command.Payment;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Access of settlement and the end-of-day run to their node. Each call returns the ledger's answer, or throws a {@link SettleException}.
 * The client stays open. Thread-safe.
 */
public record Books(SuanpanClient client) implements Records {
    /** Records or commands of one request. */
    public static final int BATCH = 2_048;
    /** Most rows that one request asks for: the least room that a node has for them. */
    public static final int ROWS = 8_190;

    private static final String REPEAT = ". Nothing is paid twice: fix the cause, and run the command again";
    private static final int LEGS_A_READ = 4;
    private static final int MOST_TRIES = 200;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(25);

    /** Receiver of the rows of a statement. */
    @FunctionalInterface
    public interface RowReader<E extends Exception> {
        void onRow(StatementRow row) throws E;
    }

    /** The same books, with reads that any node answers which has applied a sequence. */
    public Books since(final long sequence) {
        return new Books(client.local(sequence));
    }

    /** Time of the last restore, once the node has answered anything; 0 = there was none. */
    public long epochNs() {
        return client.epochNs();
    }

    /** Identity of the ledger, as text. */
    public String identity() {
        accounts(1); // any answer has it
        return client.seen().replaceFirst("-.*", "");
    }

    /** Reads, and tries again while the node has no room for the rows. */
    public <T> T read(final Request<T> request) {
        for (int tries = 1;; tries++) {
            try {
                return client.execute(request);
            } catch (final UnansweredException e) {
                if (tries == MOST_TRIES || !e.getMessage().contains(Reason.PAGES_EXHAUSTED.text())) {
                    throw new SettleException("the node does not answer a read: " + e.getMessage() + fix(e.getMessage()) + REPEAT, e);
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    /** Reads a page for a reader that cannot do without any of its rows; null = there is no such account. */
    public Statement.Page read(final Statement statement) {
        final Statement.Page page = read((Request<Statement.Page>) statement);
        if (page != null && page.hasLostRows()) {
            throw new SettleException(
                "the node has lost postings, or cannot read them. Run suanpan history rebuild" + REPEAT);
        }
        return page;
    }

    /** Reads pages. The caller must heed {@link Statement.Page#truncatedAtNs()}. */
    public List<Statement.Page> pages(final List<Statement> statements) {
        return statements.isEmpty() ? List.of() : read(Statement.readAll(statements));
    }

    @Override
    public List<Transfer> records(final List<UUID> ids) {
        return inBatches(ids, some -> read(Transfer.readAll(some)));
    }

    /** Records that one call on an order has made, given the id of the first. */
    public List<Transfer> legs(final UUID first) {
        final List<Transfer> legs = new ArrayList<>();
        for (boolean mayHaveMore = true; mayHaveMore && legs.size() < Payment.MAX_LEGS;) {
            final List<Transfer> some = records(IntStream.rangeClosed(legs.size() + 1, Payment.MAX_LEGS).limit(LEGS_A_READ)
                .mapToObj(leg -> LegIds.leg(Id128.of(first), leg)).map(id -> new UUID(id.hi(), id.lo())).toList());
            some.stream().takeWhile(leg -> leg.result() == Reason.OK).forEach(legs::add);
            mayHaveMore = some.stream().allMatch(leg -> leg.result() == Reason.OK);
        }
        return legs;
    }

    /** Order of a scope, which can be null; null = there is none. */
    public OrderRecord order(final String scope, final String number) {
        return read(OrderRecord.readIfShown(scope, number));
    }

    /** Reads several orders at once, as {@link #order} does. A read that fails is repeated alone. */
    public List<OrderRecord> orders(final List<OrderName> names) {
        final List<Request<OrderRecord>> reads = names.stream()
            .map(name -> OrderRecord.readIfShown(name.scope().isEmpty() ? null : name.scope(), name.number())).toList();
        final List<CompletableFuture<OrderRecord>> answers = reads.stream().map(client::submit).toList();
        return IntStream.range(0, reads.size())
            .mapToObj(i -> answers.get(i).handle((_, fault) -> fault).join() == null ? answers.get(i).join() : read(reads.get(i))).toList();
    }

    /** Sends a call on an order. Returns why it was not done; null = it was. */
    public String call(final OrderCommand command) {
        try {
            final Outcome outcome = client.execute(command);
            return isDone(outcome) ? null : outcome.text();
        } catch (final IllegalArgumentException e) { // a text of a bill may not fit its field
            return e.getMessage();
        }
    }

    /** Records with an order number; none for a text that cannot be one. */
    public List<Transfer> search(final String number) {
        try {
            return read(Transfer.search(number));
        } catch (final IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Accounts in the order of their ids; null = one does not exist. */
    public List<Account> accounts(final long... ids) {
        return accounts(LongStream.of(ids).boxed().toList());
    }

    /** The same for a list. */
    public List<Account> accounts(final List<Long> ids) {
        return inBatches(ids, some -> read(Account.readAll(some.stream().mapToLong(Long::longValue).toArray())));
    }

    /** Passes on all rows of a statement, from pages as in {@link #read(Statement)}. */
    public <E extends Exception> void forEach(final Statement first, final RowReader<E> reader) throws E {
        for (Statement.Page page = read(first); page != null; page = page.next() == null ? null : read(page.next())) {
            for (final StatementRow row : page.rows()) {
                reader.onRow(row);
            }
        }
    }

    /** Passes on the rows of a statement. Returns whether the node still has all of them. */
    <E extends Exception> boolean walk(final Statement first, final RowReader<E> reader) throws E {
        boolean isWhole = true;
        for (Statement next = first; next != null;) {
            final Statement.Page page = pages(List.of(next)).get(0);
            if (page == null) {
                return false;
            }
            for (final StatementRow row : page.rows()) {
                reader.onRow(row);
            }
            isWhole &= page.truncatedAtNs() == 0;
            next = page.next();
        }
        return isWhole;
    }

    /** Reads figures of the close of a book date. If the node has none, the result follows from its message. */
    public <T> T readClosed(final Supplier<T> read, final Function<String, T> otherwise) {
        try {
            return read.get();
        } catch (final SettleException e) {
            if (!e.getMessage().contains("book_date_")) {
                throw e;
            }
            return otherwise.apply(e.getMessage());
        }
    }

    /** Returns true if a book date is over. */
    public boolean isClosed(final long account, final LocalDate date) {
        return readClosed(() -> read(Balances.at(account, date)) != null, why -> why.contains(Reason.BOOK_DATE_FORGOTTEN.text()));
    }

    /** Balances at the close of a book date; null = the node does not know them. */
    public Balances closing(final long account, final LocalDate date) {
        return readClosed(() -> read(Balances.at(account, date)), _ -> null);
    }

    /** Returns true if an account has moved no money from the beginning of a book date until a time. Needs no row before that. */
    public boolean hasRested(final long account, final LocalDate since, final long untilNs) {
        final Balances closing = closing(account, since.minusDays(1));
        final PastBalances later = closing == null ? null : PastBalances.before(this, account, untilNs);
        return later != null && later.debitsPosted() == closing.debitsPosted() && later.creditsPosted() == closing.creditsPosted();
    }

    /** Sends commands. Each has succeeded or was declined. */
    public List<Outcome> send(final List<? extends Request<Outcome>> commands) {
        return inBatches(commands, this::sendBatch);
    }

    private List<Outcome> sendBatch(final List<? extends Request<Outcome>> commands) {
        final Batch batch = new Batch();
        commands.forEach(batch::add);
        final List<Outcome> outcomes = client.execute(batch);
        for (final Outcome outcome : outcomes) {
            if (outcome.status() == Outcome.Status.UNKNOWN || outcome.status() == Outcome.Status.NOT_APPLIED) {
                throw new SettleException("the node did not accept a command: " + outcome.text() + REPEAT);
            }
        }
        return outcomes;
    }

    /** Sends chains, a batch at a time. */
    public List<Outcome> sendChains(final List<List<Command>> chains) {
        final List<Outcome> outcomes = new ArrayList<>();
        while (outcomes.size() < chains.size()) {
            final List<Chain> some = new ArrayList<>();
            for (int commands = 0; commands < BATCH && outcomes.size() + some.size() < chains.size();) {
                final List<Command> next = chains.get(outcomes.size() + some.size());
                some.add(Chain.of(next));
                commands += next.size();
            }
            outcomes.addAll(send(some));
        }
        return outcomes;
    }

    /** Sends commands that must all succeed. */
    public void require(final String what, final List<Command> commands) {
        for (final Outcome outcome : sendChains(commands.stream().map(List::of).toList())) {
            if (!isDone(outcome)) {
                throw declined(what, outcome);
            }
        }
    }

    public Outcome send(final Request<Outcome> command) {
        return send(List.of(command)).get(0);
    }

    /** Balance of an account that credits raise. */
    public static long balance(final Account account) {
        return account.creditsPosted() - account.debitsPosted();
    }

    /** The same, less holds. */
    public static long free(final Account account) {
        return balance(account) - account.debitsPending();
    }

    static boolean isDone(final Outcome outcome) {
        return outcome.status() == Outcome.Status.SUCCEEDED;
    }

    public static SettleException declined(final String what, final Outcome outcome) {
        return new SettleException(what + " was declined as " + outcome.text() + fix(outcome.text()) + REPEAT);
    }

    private static <Q, A> List<A> inBatches(final List<Q> questions, final Function<List<Q>, List<A>> request) {
        final List<A> answers = new ArrayList<>(questions.size());
        for (int first = 0; first < questions.size(); first += BATCH) {
            answers.addAll(request.apply(questions.subList(first, Math.min(questions.size(), first + BATCH))));
        }
        return answers;
    }

    private static String fix(final String answer) {
        if (answer.contains(Reason.OUT_OF_BOUNDS.text())) {
            return ": SUANPAN_KEY must be an API key with no restrictions except --ledgers with --confirmations";
        }
        return answer.contains(Reason.HOLDS_EXHAUSTED.text()) ? ": each payout needs a hold, see suanpan grow" : "";
    }
}

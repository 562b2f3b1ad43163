package io.suanpan.engine.table;

import io.suanpan.engine.command.AccountRecord;
import io.suanpan.engine.command.BalanceRecord;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Page;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultDetails;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferRecord;
import io.suanpan.engine.model.LedgerUnderTest;
import io.suanpan.engine.model.Stamped;
import io.suanpan.engine.stream.BalanceAudit;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs one table on one ledger, and collects all differences with their places.
 *
 * <p>Each result is also compared with the general rules for answers. A decline has its code, and figures if it is
 * about the amount; a repeat has the first result without balances; a posting has the balances of both accounts.
 */
public final class TableRun {
    /** Other name of the component {@code remaining} for postings. */
    private static final Map<String, String> ALIASES = Map.of("refunded", "remaining");
    private static final String REASON = "reason";
    private static final Set<ResultCode> BY_AMOUNT = EnumSet.of(ResultCode.EXCEEDS_CREDITS, ResultCode.EXCEEDS_DEBITS,
        ResultCode.EXCEEDS_VELOCITY_AMOUNT, ResultCode.EXCEEDS_VELOCITY_COUNT, ResultCode.EXCEEDS_HOLD_AMOUNT,
        ResultCode.HOLD_HAS_DIFFERENT_AMOUNT, ResultCode.EXCEEDS_ORIGINAL_AMOUNT, ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT,
        ResultCode.EXCEEDS_UNCONFIRMED);

    private final LedgerUnderTest ledger;
    private final List<String> failures = new ArrayList<>();
    private final Map<Id128, Result> firstTransfers = new HashMap<>();
    private final Map<Id128, Result> firstAccounts = new HashMap<>();
    private final Map<Long, Result> postings = new HashMap<>();
    /** Results that have used up an id. */
    private final Map<Id128, Result> declines = new HashMap<>();
    private final CommandBatch frame = new CommandBatch(1);
    private RulesVersion version = RulesVersion.NEWEST;
    private Result lastDecline;
    private long clock;

    private TableRun(final LedgerUnderTest ledger) {
        this.ledger = ledger;
    }

    /**
     * Runs a table.
     *
     * @param table  the table
     * @param ledger a new ledger with the table's context
     * @return one message for each difference; empty if there are none
     */
    public static List<String> failures(final LedgerTable table, final LedgerUnderTest ledger) {
        final TableRun run = new TableRun(ledger);
        for (final LedgerTable.Step step : table.steps()) {
            run.step(step);
        }
        return run.failures;
    }

    private void step(final LedgerTable.Step step) {
        if (step instanceof LedgerTable.Rules rules) {
            version = rules.first();
            ledger.rules(version);
        } else if (step instanceof LedgerTable.Clock moved) {
            clock = moved.relative() ? ledger.timestamp() + moved.ns() : moved.ns();
        } else if (step instanceof LedgerTable.Batch batch) {
            apply(batch.rows());
        } else if (step instanceof LedgerTable.Look look) {
            look(look);
        } else if (step instanceof LedgerTable.Page page) {
            page(page);
        } else if (step instanceof LedgerTable.Counts counts) {
            count(counts);
        }
    }

    private void apply(final List<LedgerTable.Row> rows) {
        final List<Stamped> batch = stamp(rows.stream().map(LedgerTable.Row::command).toList());
        final List<Result> results = ledger.apply(batch);
        for (int i = 0; i < rows.size(); i++) {
            final Result result = results.get(i);
            if (rows.get(i).leg() != null) {
                expect(rows.get(i).place(), rows.get(i).text(), "leg", rows.get(i).leg(), result.details().leg());
            }
            if (rows.get(i).state() != null) {
                expect(rows.get(i).place(), rows.get(i).text(), "state", rows.get(i).state(),
                    result.order() == null ? null : result.order().state());
            }
            // Leg 1 has the time of its command only if it is made last.
            final boolean isFirstEarlier = result.code() == ResultCode.OK && !batch.get(i).isRead()
                && result.operation() != Operation.REFUND
                && result.operation() != Operation.REVERSE;
            final long earlierNs = isFirstEarlier ? Math.max(0, result.details().legs().size() - 1) : 0;
            compare(rows.get(i), new Stamped(batch.get(i).command(), batch.get(i).timestamp() - earlierNs, batch.get(i).sequence()),
                result.with(ResultDetails.NONE));
        }
    }

    private List<Stamped> stamp(final List<Command> commands) {
        final List<Stamped> batch = new ArrayList<>();
        long timestamp = ledger.timestamp();
        for (final Command command : commands) {
            frame.clear();
            command.encode(frame);
            timestamp = Math.max(clock, timestamp + (version.has(RuleChange.LEGS_AND_FEES) ? CommandFrame.mostLegs(frame.buffer(), 0) : 1));
            version = command.operation() == Operation.UPGRADE && command.id().lo() > version.number() ? RulesVersion.of(command.id().lo())
                : version;
            batch.add(new Stamped(command, timestamp, ledger.sequence() + 1 + batch.size()));
        }
        return batch;
    }

    // Results

    private void compare(final LedgerTable.Row row, final Stamped stamped, final Result result) {
        expect(row.place(), row.text(), "code", row.code(), result.code());
        expect(row.place(), row.text(), "operation", stamped.command().operation(), result.operation());
        if (row.amount() != null) {
            expect(row.place(), row.text(), "amount", row.amount(), result.amount());
        }
        if (row.reversed() != null) {
            expect(row.place(), row.text(), "reversed", row.reversed(), result.reversed());
        }
        if (row.figures() != null) {
            expect(row.place(), row.text(), "figures", row.figures(), result.figures());
        }
        if (stamped.command().order() != null) {
            expect(row.place(), row.text(), "sequence", stamped.sequence(), result.sequence());
        } else if (result.code() == ResultCode.OK && !stamped.isRead()) {
            expectDone(row, stamped, result);
        } else if (result.code() == ResultCode.EXISTS) {
            expectReplay(row, stamped, result);
        } else if (result.code() != ResultCode.OK && result.transfer() == null) {
            expectDecline(row, stamped, result);
        }
        if (result.code().isTransient()) {
            declines.put(result.id(), result);
            lastDecline = result;
        }
    }

    /** A decline has nothing but its code, unless it is about an amount. A retry gets the figures of the first time. */
    private void expectDecline(final LedgerTable.Row row, final Stamped stamped, final Result result) {
        final boolean isRetry = result.code() == ResultCode.ID_ALREADY_FAILED;
        final Result first = isRetry ? declines.getOrDefault(result.id(), lastDecline) : result; // a payment, or its other form
        expect(row.place(), row.text(), "decline", plain(stamped, result.code(), null, isRetry ? first.code() : null, first), result);
        expect(row.place(), row.text(), "figures present", BY_AMOUNT.contains(first.code()), result.figures() != null);

    }

    /** A result without balances. Its amount and figures are those of another one; null = it has none. */
    private static Result plain(
        final Stamped stamped, final ResultCode code, final Reversed reversed, final ResultCode reason, final Result declined) {
        return new Result(stamped.command().operation(), code, stamped.sequence(), stamped.timestamp(), false,
            stamped.id(), declined == null ? 0 : declined.amount(), null, null, null, null, reversed, null, null, reason,
            null, null, declined == null ? null : declined.figures());
    }

    private void expectDone(final LedgerTable.Row row, final Stamped stamped, final Result result) {
        final Operation operation = stamped.command().operation();
        if (operation == Operation.OPEN_ACCOUNT) {
            firstAccounts.put(result.id(), result);
        }
        if (operation == Operation.SET_NAME) {
            final Names asked = stamped.command().names();
            expect(row.place(), row.text(), "text", Objects.toString(asked.name(), asked.owner()),
                Objects.toString(asked.name() == null ? result.names().owner() : result.names().name(), ""));
            return;
        }
        if (operation.layout() != Operation.Layout.TRANSFER) {
            expect(row.place(), row.text(), "done",
                plain(stamped, ResultCode.OK, null, null, operation == Operation.SET_RULE ? result : null), result);
            return;
        }
        firstTransfers.put(result.id(), result);
        if (result.reversed() == Reversed.TOMBSTONE) {
            expect(row.place(), row.text(), "tombstone", plain(stamped, ResultCode.OK, Reversed.TOMBSTONE, null, null), result);
        } else {
            postings.put(result.sequence(), result);
            expectPosting(row, stamped, result);
        }
        expect(row.place(), row.text(), "says what was reversed", operation == Operation.REVERSE, result.reversed() != null);
    }

    private void expectPosting(final LedgerTable.Row row, final Stamped stamped, final Result result) {
        expect(row.place(), row.text(), "id", stamped.command().id(), result.id());
        expect(row.place(), row.text(), "sequence", stamped.sequence(), result.sequence());
        expect(row.place(), row.text(), "timestamp", stamped.timestamp(), result.timestamp());
        expect(row.place(), row.text(), "replayed", false, result.replayed());
        expect(row.place(), row.text(), "debit balances present", true, result.debit() != null);
        expect(row.place(), row.text(), "credit balances present", true, result.credit() != null);
        if (stamped.command().debitAccountId() != 0) {
            expect(row.place(), row.text(), "debit account", stamped.command().debitAccountId(), result.debit().accountId());
        }
        if (stamped.command().creditAccountId() != 0) {
            expect(row.place(), row.text(), "credit account", stamped.command().creditAccountId(),
                result.credit().accountId());
        }
    }

    private void expectReplay(final LedgerTable.Row row, final Stamped stamped, final Result result) {
        final Command command = stamped.command();
        final Result first = (command.operation() == Operation.OPEN_ACCOUNT ? firstAccounts : firstTransfers).get(command.id());
        if (first == null) {
            // The first stood before it in the same chain and is undone with it.
            expect(row.place(), row.text(), "replayed", true, result.replayed());
            return;
        }
        final Result replay = new Result(command.operation(), ResultCode.EXISTS, first.sequence(), first.timestamp(), true,
            command.id(), first.amount(), null, null, null, null, first.reversed(), null, null, null, null, null, null);
        expect(row.place(), row.text(), "replay", replay, result);
    }

    // Looks

    private void look(final LedgerTable.Look look) {
        final ResultCode code = look.expected().containsKey(REASON) ? ResultCode.DECLINED : ResultCode.OK;
        final Result result = read(look.place(), look.text(), look.read(), code);
        if (result.code() != code) {
            return;
        }
        final List<Record> values = result.account() != null ? List.of(result.account(), result.account().balances())
            : result.figures() != null ? List.of(result.transfer(), result, result.figures())
            : result.transfer() != null ? List.of(result.transfer(), result)
            : List.of(result.order() != null ? result.order() : result.closing());
        look.expected().forEach((name, expected) -> {
            if (name.equals("legs")) {
                expect(look.place(), look.text(), name, expected,
                    result.details().legs().stream().map(leg -> leg.amount() + "/" + leg.remaining()).collect(Collectors.joining(",")));
            } else {
                compare(look.place(), look.text(), Stream.concat(values.stream(), Stream.of(result.details())).toList(), name, expected);
            }
        });
    }

    private Result read(final String place, final String text, final Command command, final ResultCode code) {
        final Stamped stamped = stamp(List.of(command)).get(0);
        final Result result = ledger.apply(List.of(stamped)).get(0);
        expect(place, text, "code", code, result.code());
        if (result.code() == code && command.order() == null) {
            expect(place, text, "id", command.id(), result.id());
            expect(place, text, "sequence", stamped.sequence(), result.sequence());
            expect(place, text, "timestamp", stamped.timestamp(), result.timestamp());
        }
        return result;
    }

    private void compare(
        final String place, final String text, final List<Record> values, final String name, final String expected) {
        for (final Record value : values) {
            for (final RecordComponent component : value.getClass().getRecordComponents()) {
                if (component.getName().equals(value instanceof TransferRecord ? ALIASES.getOrDefault(name, name) : name)) {
                    final Operation operation = value instanceof AccountRecord ? Operation.OPEN_ACCOUNT : Operation.TRANSFER;
                    expect(place, text, name, TableValues.parse(component, expected, operation), component(component, value));
                    return;
                }
            }
        }
        throw new IllegalArgumentException("no such component: " + name);
    }

    private static Object component(final RecordComponent component, final Object value) {
        try {
            return component.getAccessor().invoke(value);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    // Pages

    private void page(final LedgerTable.Page page) {
        final Result result = read(page.place(), page.text(), page.read(), ResultCode.OK);
        if (result.code() != ResultCode.OK) {
            return;
        }
        final Page actual = result.page();
        expect(page.place(), page.text(), "rows", page.rows().stream().map(PageRows::plain).toList(),
            PageRows.written(actual));
        expect(page.place(), page.text(), "truncated at", page.truncatedAt(), actual.truncatedAt());
        expect(page.place(), page.text(), "book date", page.read().bookDate(), actual.bookDate());
        for (int i = 0; i < actual.transfers().size(); i++) {
            expectRow(page, i < page.rows().size() ? page.rows().get(i) : "", actual.transfers().get(i), actual.balances().get(i));
        }
        for (final BalanceRecord row : actual.balances()) {
            final Result posting = postings.get(row.sequence());
            expect(page.place(), page.text(), "posting of row " + row.transferId(),
                posting == null ? null : BalanceAudit.row(posting, page.read().id().lo(), row), row);
        }
    }

    /** Compares a row with the answer of its posting, and with the expected values in brackets. */
    private void expectRow(final LedgerTable.Page page, final String written, final TransferRecord row, final BalanceRecord after) {
        final String text = page.text() + " row " + row.id();
        final Result posting = postings.get(row.sequence());
        expect(page.place(), text, "posting",
            posting == null ? null : List.of(posting.id(), posting.operation(), posting.timestamp(), posting.amount(),
                posting.debit().accountId(), posting.credit().accountId()),
            List.of(row.id(), row.kind(), row.timestamp(), row.amount(), row.debitAccountId(), row.creditAccountId()));
        final int bracket = written.indexOf('[');
        if (bracket > 0) {
            for (final String named : written.substring(bracket + 1, written.length() - 1).split(",", -1)) {
                final int equals = named.indexOf('=');
                compare(page.place(), text, List.of(row, after), named.substring(0, equals), named.substring(equals + 1));
            }
        }
    }

    private void count(final LedgerTable.Counts counts) {
        counts.expected().forEach((name, value) -> {
            final String actual = switch (name) {
                case "accounts" -> Integer.toString(ledger.accounts());
                case "transfers" -> Integer.toString(ledger.transfers());
                case "holds" -> Integer.toString(ledger.holds());
                case "digest" -> Long.toHexString(ledger.digest());
                default -> throw new IllegalArgumentException("nothing to count: " + name);
            };
            expect(counts.place(), counts.text(), name, value, actual);
        });
    }

    private void expect(
        final String place, final String text, final String what, final Object expected, final Object actual) {
        if (!Objects.equals(expected, actual)) {
            failures.add(place + ": " + text + "\n    " + what + ": expected " + expected + ", was " + actual);
        }
    }
}

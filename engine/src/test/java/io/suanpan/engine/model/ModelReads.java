package io.suanpan.engine.model;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.ClosingBalances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Page;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultDetails;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.TrialBalanceRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Operations that only read. */
final class ModelReads {
    private final ModelState state;

    ModelReads(final ModelState state) {
        this.state = state;
    }

    Result read(final Stamped stamped) {
        return switch (stamped.command().operation()) {
            case LOOKUP_TRANSFER -> lookupTransfer(stamped);
            case TRIAL_BALANCE -> trialBalance(stamped);
            case LOOKUP_ORDER -> new ModelOrderCall(state, stamped).read();
            case LOOKUP_RULE -> state.feeRules().lookup(stamped);
            default -> readAccount(stamped);
        };
    }

    private Result readAccount(final Stamped stamped) {
        final ModelAccount account = state.account(stamped.command().id().lo());
        if (account == null) {
            return stamped.decline(ResultCode.NOT_FOUND);
        }
        return switch (stamped.command().operation()) {
            case LOOKUP_ACCOUNT -> stamped.found(account);
            case ACCOUNT_TRANSFERS, ACCOUNT_BALANCES -> stamped.found(statement(stamped.command(), account));
            case BALANCES_AT -> balancesAt(stamped, account);
            default -> throw new IllegalArgumentException("operation: " + stamped.command().operation());
        };
    }

    private Result lookupTransfer(final Stamped stamped) {
        final ModelRecord record = state.records().known(stamped.command().id(), stamped.timestamp());
        return record == null || record.isNote() ? stamped.decline(ResultCode.NOT_FOUND)
            : withLegs(stamped.found(record, remaining(record)), stamped);
    }

    /** Adds the legs of the id of a command, if it has several or a rule. */
    Result withLegs(final Result result, final Stamped stamped) {
        final List<ModelRecord> legs = List.copyOf(ModelLegs.legs(state, stamped.command().id(), stamped.timestamp()).values());
        if (state.rules() < 3 || legs.isEmpty() || (legs.size() == 1 && legs.get(0).rule() == 0)) {
            return result;
        }
        final ModelFeeRules.Version rule = legs.get(0).rule() == 0 ? null : state.feeRules().at(legs.get(0).rule());
        return result.with(new ResultDetails(0, legs.stream().map(leg -> leg.toRecord(remaining(leg))).toList(), false,
            rule == null ? "" : rule.name(), rule == null ? 0 : rule.number(), List.of(), false));
    }

    private long remaining(final ModelRecord record) {
        if (record.kind() == Operation.HOLD) {
            return state.records().isLive(record) ? state.records().live(record.id()).remaining() : 0;
        }
        return record.isPosting() ? record.settled() : 0;
    }

    // Statements

    private Page statement(final Command command, final ModelAccount account) {
        final ModelRing<ModelRecord> remembered = state.records().remembered();
        final List<ModelRecord> rows = new ArrayList<>();
        for (final ModelRecord record : (command.flags() & PageFlags.REVERSED) == 0 ? remembered.values() : remembered.newestFirst()) {
            if (rows.size() == limit(command)) {
                break;
            }
            if (record.hasAccounts() && isAsked(command, record.timestamp(), record.content().debitAccountId() == account.id(),
                record.content().creditAccountId() == account.id())) {
                rows.add(record);
            }
        }
        final long oldest = remembered.hasForgotten() ? remembered.oldest().timestamp() : 0;
        return new Page(
            command.operation() == Operation.ACCOUNT_BALANCES ? List.of()
                : rows.stream().map(record -> record.toRecord(remaining(record))).toList(),
            rows.stream().map(record -> record.after(account, state.gain(record, account))).toList(), List.of(),
            truncatedAt(command, account, oldest), 0,
            next(command, rows));
    }

    private static boolean isAsked(
        final Command command, final long timestamp, final boolean debited, final boolean credited) {
        final boolean late = command.fromTimestamp() == 0 || timestamp >= command.fromTimestamp();
        final boolean early = command.toTimestamp() == 0 || timestamp <= command.toTimestamp();
        final boolean debits = debited && (command.flags() & PageFlags.DEBITS) != 0;
        final boolean credits = credited && (command.flags() & PageFlags.CREDITS) != 0;
        return late && early && (debits || credits);
    }

    private static int limit(final Command command) {
        return (int) Math.min(Integer.toUnsignedLong(command.rowLimit()), RowMemory.MAX_PAGE);
    }

    /** A full page may have a next one: the same command for what lies behind the last row. */
    private static Command next(final Command command, final List<ModelRecord> rows) {
        if (rows.isEmpty() || rows.size() < limit(command)) {
            return null;
        }
        final long last = rows.get(rows.size() - 1).timestamp();
        final CommandBuilder next = command.toBuilder().flags(command.flags() & ~PageFlags.LINKED).rowLimit(limit(command));
        return ((command.flags() & PageFlags.REVERSED) != 0 ? next.toTimestamp(last - 1) : next.fromTimestamp(last + 1)).build();
    }

    /** From where on a ring knows all there was to an account, if older rows may have been asked for; 0 if nothing is missing. */
    private static long truncatedAt(final Command command, final ModelAccount account, final long oldest) {
        final boolean asked = command.fromTimestamp() == 0 || command.fromTimestamp() < oldest;
        return account.timestamp() < oldest && asked ? oldest : 0;
    }

    // Books

    private Result balancesAt(final Stamped stamped, final ModelAccount account) {
        final int bookDate = stamped.command().bookDate();
        if (!state.books().isOver(bookDate)) {
            return stamped.decline(ResultCode.BOOK_DATE_NOT_CLOSED);
        }
        final ModelAccount then = state.books().accountAt(account.id(), bookDate);
        if (then == null) {
            return stamped.found(new ClosingBalances(account.id(), bookDate, 0, 0, 0, 0));
        }
        if (!state.books().isRemembered(then, bookDate)) {
            return stamped.decline(ResultCode.BOOK_DATE_FORGOTTEN);
        }
        final Balances balances = then.balances();
        return stamped.found(new ClosingBalances(account.id(), bookDate, balances.debitsPending(),
            balances.debitsPosted(), balances.creditsPending(), balances.creditsPosted()));
    }

    private Result trialBalance(final Stamped stamped) {
        final int bookDate = stamped.command().bookDate();
        if (bookDate == 0) {
            return stamped.found(trialBalance(state.books().accounts(), 0));
        }
        if (!state.books().isOver(bookDate)) {
            return stamped.decline(ResultCode.BOOK_DATE_NOT_CLOSED);
        }
        return state.books().areGroupsRemembered(bookDate)
            ? stamped.found(trialBalance(state.books().accountsAt(bookDate), bookDate))
            : stamped.decline(ResultCode.BOOK_DATE_FORGOTTEN);
    }

    private static Page trialBalance(final Collection<ModelAccount> accounts, final int bookDate) {
        final Comparator<TrialBalanceRecord> order = Comparator
            .<TrialBalanceRecord>comparingLong(row -> Integer.toUnsignedLong(row.ledger()))
            .thenComparingInt(TrialBalanceRecord::code);
        final Map<TrialBalanceRecord, TrialBalanceRecord> sums = new TreeMap<>(order);
        for (final ModelAccount account : accounts) {
            final TrialBalanceRecord row = new TrialBalanceRecord(account.ledger(), account.code(),
                ModelChecks.sum(account.debitsPending()), ModelChecks.sum(account.debitsPosted()),
                ModelChecks.sum(account.creditsPending()), ModelChecks.sum(account.creditsPosted()));
            sums.merge(row, row, ModelReads::sum);
        }
        return new Page(List.of(), List.of(), List.copyOf(sums.values()), 0, bookDate, null);
    }

    private static TrialBalanceRecord sum(final TrialBalanceRecord one, final TrialBalanceRecord other) {
        return new TrialBalanceRecord(one.ledger(), one.code(),
            one.debitsPending().add(other.debitsPending()), one.debitsPosted().add(other.debitsPosted()),
            one.creditsPending().add(other.creditsPending()), one.creditsPosted().add(other.creditsPosted()));
    }
}

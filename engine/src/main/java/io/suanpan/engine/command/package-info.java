/**
 * Commands and results of the engine: operations, flags, result codes, and the fixed frames that carry them.
 *
 * <p>Owns the binary format (see {@code suanpan-sbe.xml}). Does not know the ledger or the ring; every other package
 * may use this one. Flyweights are not thread-safe and belong to one thread at a time; enums and records are immutable.
 */
@Internal(except = {
    AccountFlags.class, AccountRecord.class, BalanceRecord.class, Balances.class, ClosingBalances.class, Command.class,
    CommandBatch.class, CommandBuilder.class, Entry.class, EntryIds.class, EntryResult.class, Figures.class, FrameWindow.class,
    HoldStatus.class, Id128.class, LedgerTable.class, LegIds.class, Operation.class, Page.class, PageFlags.class, Payment.class,
    PaymentResult.class, ReferenceIds.class, Result.class, ResultBatch.class, ResultCode.class, Reversed.class, RowPage.class,
    RulesVersion.class, TableRows.class, TransferFlags.class, TransferRecord.class, TrialBalanceRecord.class})
package io.suanpan.engine.command;

import io.suanpan.engine.api.Internal;

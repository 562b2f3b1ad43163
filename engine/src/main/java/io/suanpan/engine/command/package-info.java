/**
 * Commands and results of the engine: operations, flags, result codes, and the fixed frames that carry them.
 *
 * <p>Describes each operation once. Knows only the package {@code wire}.
 * Flyweights are not thread-safe and belong to one thread at a time; enums and records are immutable.
 */
@Internal(except = {
    "AccountFlags", "AccountRecord", "BalanceRecord", "Balances", "ChannelNumber", "ClosingBalances", "Command", "CommandBatch",
    "CommandBuilder", "Fee", "FeeBand", "Figures", "FrameWindow", "HoldStatus", "Id128", "LedgerTable", "LegIds", "Names",
    "Operation", "OrderCall", "OrderEvent", "OrderName", "OrderRecord", "OrderState", "OrderTerms", "Page", "PageFlags", "Party",
    "PayeeRecord", "Payment", "PaymentResult", "ReferenceIds", "Result", "ResultBatch", "ResultCode", "ResultDetails", "Reversed",
    "Rounding", "RowPage", "RulesVersion", "TableRows", "TransferFlags", "TransferRecord", "TrialBalanceRecord"})
package io.suanpan.engine.command;

import io.suanpan.engine.api.Internal;

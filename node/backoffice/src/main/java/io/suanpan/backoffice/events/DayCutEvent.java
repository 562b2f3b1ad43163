package io.suanpan.backoffice.events;

import io.suanpan.engine.command.TrialBalanceRecord;
import java.util.List;

/**
 * Day-cut. It is the first event of the new book date.
 *
 * @param closedBookDate epoch day; 0 = the time before the first day-cut
 * @param totals         trial balance at the cut, by ledger and code
 */
public record DayCutEvent(long sequence, int index, long timestamp, int bookDate, int closedBookDate, List<TrialBalanceRecord> totals,
    EventRequest request) implements BookEvent {}

package io.suanpan.engine.ledger.books;

/**
 * Finds the changed records that the ring will overwrite next. Most records never change, and reading each one would cost a
 * cache miss. So it has a bit for each row that it has seen unchanged. The bits are no part of the state: without them, a search
 * finds the same records.
 */
final class ChangedRecords {
    private final RecordTable records;
    private final UndoLog undo;
    private long[] unchanged;

    ChangedRecords(final RecordTable records, final UndoLog undo) {
        this.undo = undo;
        this.records = records;
        forget();
    }

    /** Forgets what it has seen, because the ring has other rows. */
    void forget() {
        unchanged = new long[records.ringRows() / Long.SIZE + 1];
    }

    /** Marks a record of the ring as changed. */
    void mark(final int record) {
        records.words[records.at(record) + RecordTable.KIND] |= RecordTable.CHANGED_BIT;
        unchanged[record / Long.SIZE] &= ~(1L << record);
    }

    /** Row at a distance from the ring's head. */
    int row(final int distance) {
        return (records.head() + distance) % records.ringRows();
    }

    /**
     * Finds the next changed record between two distances from the ring's head. It notes nothing while changes can be
     * undone, because that can bring a changed record back.
     *
     * @return its distance; at least {@code to} = there is none
     */
    int next(final int from, final int to) {
        int distance = from;
        while (distance < to) {
            final int row = row(distance);
            final int known = Long.numberOfTrailingZeros(~(unchanged[row / Long.SIZE] >>> row));
            if (known > 0) {
                distance += known;
            } else if ((records.words[records.at(row) + RecordTable.KIND] & RecordTable.CHANGED_BIT) == 0) {
                unchanged[row / Long.SIZE] |= undo.isOpen() ? 0 : 1L << row;
                distance++;
            } else if (records.isLiveHold(records.at(row))) {
                distance++;
            } else {
                break;
            }
        }
        return distance;
    }
}

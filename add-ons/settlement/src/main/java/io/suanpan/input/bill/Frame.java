package io.suanpan.input.bill;

import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.input.file.Cells;

/** Records of a CSV bill that stand around its rows and state counts, sums or days. Verifies what they state. */
interface Frame {
    /** Takes a record below the header. Returns false if it is a row. */
    boolean onRecord(CsvRecord record);

    /** Takes a row, also one that is not compared. */
    void onRow(Cells cells);

    /** Requires that the file was whole. Returns the number of records that were passed over without a check. */
    long finish();

    /** Days that the file states; null = none. */
    default BillDays days() {
        return null;
    }
}

package io.suanpan.backoffice.reconcile;

import io.suanpan.input.bill.Bill;
import io.suanpan.input.bill.Kind;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;

/**
 * One file of a bill, with a reader of its own. Each file is whole in itself, with its header and its totals.
 *
 * @param date day of which it must be; null = any
 */
public record BillFile(Bill format, Path path, LocalDate date) {
    /** Returns true if some files together have the movements of a kind, after they were read. A day without a bill has all. */
    public static boolean cover(final List<BillFile> files, final Kind kind) {
        return files.isEmpty() || files.stream().anyMatch(file -> file.format.covers(kind));
    }
}

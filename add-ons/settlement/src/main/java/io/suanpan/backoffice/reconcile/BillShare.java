package io.suanpan.backoffice.reconcile;

import io.suanpan.input.bill.BillRow;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Rows of a bill that one of several clusters reconciles. All read the same list of shops, so each row has exactly one cluster. The first
 * takes what no other has: fees, remittances, and the rows of unknown shops.
 *
 * @param own    number of this cluster, from 1
 * @param clusters cluster of each scope
 */
public record BillShare(int own, Map<String, Integer> clusters) {
    /** Share of the only cluster. */
    public static final BillShare ALL = new BillShare(1, Map.of());

    private static final String SCOPE = "scope";
    private static final String CLUSTER = "cluster";

    /** Reads a table with the cluster of each shop. */
    public static BillShare read(final Path shops, final int own) throws IOException {
        final Map<String, Integer> clusters = new HashMap<>();
        try (InputFile text = InputFile.open(shops)) {
            final CsvTable table = CsvTable.open(text, List.of(SCOPE, CLUSTER));
            final int scope = table.column(SCOPE);
            final int cluster = table.column(CLUSTER);
            while (table.next()) {
                final Cells cells = table.cells();
                if (!cells.text(cluster).matches("[1-9][0-9]{0,3}")) {
                    throw cells.bad(cluster, "must be the number of a cluster, from 1");
                }
                if (clusters.put(cells.requiredNumber(scope), Integer.valueOf(cells.text(cluster))) != null) {
                    throw cells.bad(scope, "is in the file twice. All orders of a shop must be in one cluster");
                }
            }
        }
        if (own != 1 && !clusters.containsValue(own)) {
            throw new BadInputException(shops + ": has no shop of cluster " + own + ". Add them, or correct clusters.own");
        }
        return new BillShare(own, clusters);
    }

    boolean isFirst() {
        return own == 1;
    }

    boolean has(final BillRow row) {
        return clusters.isEmpty() || clusters.getOrDefault(row.key().scope(), 1) == own;
    }
}

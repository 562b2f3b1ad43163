package io.suanpan.input.bill;

import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.MapSettings;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Scopes of a bill's rows, as a map states them.
 *
 * @param fixed  scope of all rows; empty = they differ
 * @param scopes scope of each value in the column of the shop; empty = the value is the scope
 */
record Shops(String fixed, Map<String, String> scopes) {

    static final Shops UNKNOWN = new Shops("", Map.of());
    private static final String FIXED = "scope";
    private static final String SCOPES = "scopes";

    static Shops of(final MapSettings map) {
        final Shops shops = new Shops(map.text(FIXED, ""), map.section(SCOPES));
        map.require(shops.fixed.isEmpty() || shops.scopes.isEmpty(), "scope and scopes cannot be set together");
        Stream.concat(Stream.of(shops.fixed), shops.scopes.values().stream())
            .forEach(scope -> map.require(scope.isEmpty() || OrderFrames.isScope(scope), "each scope " + OrderFrames.SCOPE_RULE));
        return shops;
    }

    /** Refuses a bill that lacks the column which the map needs. */
    void requireColumn(final int column, final String file, final String name) {
        if (column < 0 && !scopes.isEmpty()) {
            throw new BadInputException(file + ": must have the column of the shop, " + name + ", because the map has scopes");
        }
    }

    /**
     * Reads the scope of a row.
     *
     * @param column   -1 = the bill has none
     * @param isStated whether the user has named that column
     */
    KeyParts of(final Cells cells, final int column, final boolean isStated) {
        if (!fixed.isEmpty() || column < 0) {
            return fixed.isEmpty() ? KeyParts.NONE : new KeyParts("", fixed, false);
        }
        final String shop = cells.label(column);
        if (scopes.isEmpty() || (shop.isEmpty() && !scopes.containsKey(shop))) {
            return shop.isEmpty() || (shop.equals("0") && !isStated) ? KeyParts.NONE : new KeyParts("", shop, !isStated);
        }
        if (!scopes.containsKey(shop)) {
            throw cells.bad(column, "is no shop of the map; add it to scopes");
        }
        return new KeyParts("", scopes.get(shop), false);
    }
}

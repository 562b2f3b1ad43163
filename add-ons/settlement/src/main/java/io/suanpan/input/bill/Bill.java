package io.suanpan.input.bill;

import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Format of a bill. */
public interface Bill {
    /**
     * Opens a file of this format: plain, compressed with gzip, or in a ZIP archive. The caller must close it.
     *
     * @throws IOException       if it cannot be read
     * @throws BadInputException if the file has another format
     */
    InputFile open(Path file) throws IOException;

    /**
     * Reads a bill to its end.
     *
     * @param text text of the bill
     * @param rows receives each movement
     * @return totals of the bill
     * @throws IOException       if it cannot be read
     * @throws BadInputException if it cannot be parsed, or contradicts itself
     */
    BillTotals read(InputFile text, Consumer<BillRow> rows) throws IOException;

    /** Names whom it asks about each row in another currency that can take money. Without that, it leaves all such rows out. */
    default void askAboutOtherCurrencies(final OtherCurrencies orders) {}

    /** Days that the bill states for itself, after it was read; null = it states none. */
    default BillDays days() {
        return null;
    }

    /** Returns true if a bill of this type has the movements of a kind, after it was read. For disputes, also before. */
    default boolean covers(final Kind kind) {
        return !kind.isDispute();
    }

    /** Returns true if neither totals nor a checksum have shown that it is whole, after it was read. */
    default boolean isOpenEnded() {
        return false;
    }

    /** Returns true if fees in another currency were left out, after it was read. */
    default boolean hasForeignFees() {
        return false;
    }

    /** Returns true if its disputes match by their own numbers, instead of those of their orders. */
    default boolean numbersDisputes() {
        return false;
    }

    /** Returns true if each row has the channel's number where ours would be. */
    default boolean lacksOurNumbers() {
        return false;
    }

    /** Returns true if no two shops can have the same order number, so that a row needs no scope. */
    default boolean hasUniqueNumbers() {
        return false;
    }

    /** Digits of the minor unit of its amounts. */
    default int decimals(final int ofCurrency) {
        return ofCurrency;
    }

    /** Check of the rows in another currency. */
    @FunctionalInterface
    interface OtherCurrencies {
        /**
         * Returns true if a row names an order of ours. Any thread.
         *
         * @param hasOurAmount whether the row has a net amount in our currency. It then counts, as a row of the kind {@link Kind#OTHER}
         */
        boolean isOurs(String order, boolean hasOurAmount);
    }

    /** Amount of a bill row that is compared. */
    enum AmountChoice {
        /** The amount that the channel settles, without the discounts that the merchant pays. */
        SETTLED,
        /** The amount of the order. */
        ORDERED
    }
}

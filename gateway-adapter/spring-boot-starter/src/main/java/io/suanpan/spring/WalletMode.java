package io.suanpan.spring;

import java.util.Locale;

/** Value of {@code suanpan.mode}: the side that decides the wallet calls of an application that is {@linkplain GoLive going live}. */
public enum WalletMode {
    /** The application's tables decide, and the ledger books beside them. */
    SHADOW,
    /** The ledger decides, and the tables follow exactly. You can switch back. */
    LEDGER,
    /** The ledger decides, and the tables are only for display. You cannot switch back. */
    DONE;

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}

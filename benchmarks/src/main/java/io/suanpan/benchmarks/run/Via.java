package io.suanpan.benchmarks.run;

import java.util.Locale;

/** Network port through which clients reach a node in another process. */
public enum Via {
    /** The binary TCP port, through the Java client. */
    TCP,
    /** The same with TLS. */
    TLS,
    /** The HTTP port, through connections that stay open. */
    HTTP;

    /** The name in options and reports. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

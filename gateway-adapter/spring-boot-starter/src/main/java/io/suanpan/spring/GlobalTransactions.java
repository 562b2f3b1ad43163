package io.suanpan.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

/** Finds the global transaction of a thread in either generation of Seata's client, without a dependency on it. Thread-safe. */
final class GlobalTransactions {
    private static final GlobalTransactions OF_APPLICATION = new GlobalTransactions(GlobalTransactions.class.getClassLoader());

    private final List<Method> readers = new ArrayList<>();

    GlobalTransactions(final ClassLoader loader) {
        for (final String root : new String[] {"org.apache.seata", "io.seata"}) {
            try {
                readers.add(Class.forName(root + ".core.context.RootContext", false, loader).getMethod("getXID"));
            } catch (final ClassNotFoundException | NoSuchMethodException e) {
                // The application does not have this client.
            }
        }
    }

    /** Id of this thread's global transaction; null = there is none. */
    static String xid() {
        return OF_APPLICATION.current();
    }

    /** Refuses a call that would stay paid after a global rollback. */
    static void requireNone(final Object call) {
        OF_APPLICATION.refuse(call);
    }

    void refuse(final Object call) {
        final String xid = current();
        if (xid != null) {
            throw new IllegalStateException(call + " runs in Seata's global transaction " + xid + ", whose rollback would not undo it; "
                + "no money moves. Add the dependency io.suanpan:suanpan-seata and use Seata's client org.apache.seata, "
                + "or call the wallet outside the global transaction");
        }
    }

    private String current() {
        for (final Method reader : readers) {
            try {
                final Object xid = reader.invoke(null);
                if (xid != null) {
                    return xid.toString();
                }
            } catch (final ReflectiveOperationException e) {
                throw new IllegalStateException("Seata does not tell whether this thread has a global transaction; no money moves", e);
            }
        }
        return null;
    }
}

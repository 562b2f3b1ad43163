package io.suanpan.backoffice.restore;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.input.file.ExplainedException;
import java.util.UUID;

/** Refuses to restore the commands of a settlement. Without their correction, a later settlement could pay a posting twice. */
public final class NoSettlement implements PayoutTimes {
    /** The first 24 bits, the version and the variant of all UUIDs that a settlement sends. */
    private static final long PREFIX = 0x5E771E;
    private static final int VERSION = 8;
    private static final int VARIANT = 2;

    @Override
    public void onRestored(final Operation operation, final Id128 id, final long firstNs, final long newNs) {
        refuseSettlement(id);
    }

    @Override
    public Id128 userData(final Id128 id, final Id128 saved) {
        refuseSettlement(id);
        return saved;
    }

    private static void refuseSettlement(final Id128 id) {
        final UUID uuid = new UUID(id.hi(), id.lo());
        if (id.hi() >>> 40 == PREFIX && uuid.version() == VERSION && uuid.variant() == VARIANT) {
            throw new ExplainedException("the saved command " + uuid + " belongs to a settlement, and this program lacks that add-on. "
                + "Restore with a package that has the jar suanpan-settlement in libs", null);
        }
    }
}

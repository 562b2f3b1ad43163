package io.suanpan.backoffice.restore;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import java.util.ServiceLoader;

/**
 * Service of the settlement add-on that corrects the times in the records of payouts, because a restore can delay commands. One
 * instance serves one restore.
 */
public interface PayoutTimes {
    /** Creates the add-on's service. Without the add-on, the result refuses each command of a settlement. */
    static PayoutTimes load() {
        return ServiceLoader.load(PayoutTimes.class, PayoutTimes.class.getClassLoader()).findFirst().orElseGet(NoSettlement::new);
    }

    /** Notes the first and the new time of a restored command. */
    void onRestored(Operation operation, Id128 id, long firstNs, long newNs);

    /** Returns the {@code user_data_128} with which to restore a transfer or a hold. */
    Id128 userData(Id128 id, Id128 saved);
}

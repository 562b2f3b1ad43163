package io.suanpan.engine.model;

import java.util.HashMap;
import java.util.Map;

/** Gains of the accounts that need confirmation: of the commands before in the chain, and the net change by the current command. */
final class ModelGains {
    private final Map<Long, Long> ofChain = new HashMap<>();
    private final Map<Long, Long> ofCommand = new HashMap<>();

    /** Turns to the command at an index of its chain. */
    void begin(final int index) {
        ofCommand.keySet().forEach(id -> ofChain.put(id, brought(id)));
        ofCommand.clear();
        if (index == 0) {
            ofChain.clear();
        }
    }

    long brought(final long id) {
        return Math.max(0, ofChain.getOrDefault(id, 0L) + ofCommand.getOrDefault(id, 0L));
    }

    /** Counts what an account gets, or loses. Returns the change of its unconfirmed balance. */
    long count(final ModelAccount account, final long amount) {
        if (!account.needsConfirmation()) {
            return 0;
        }
        final long before = brought(account.id());
        ofCommand.merge(account.id(), amount, Math::addExact);
        return brought(account.id()) - before;
    }
}

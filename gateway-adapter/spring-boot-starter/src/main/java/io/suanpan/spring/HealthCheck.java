package io.suanpan.spring;

import io.suanpan.client.SuanpanClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Health of the connection to the ledger, for the health classes of every Spring Boot line. */
final class HealthCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    /** A probe that gives up would end an application whose payments need no ledger. */
    private static final Duration SHADOW_TIMEOUT = Duration.ofMillis(200);

    final String status;
    final Map<String, Object> details = new HashMap<>();

    /**
     * Asks the ledgers. Stuck rows do not change the status: stopping the application would not help them. Neither does the fault of one
     * cluster among several, because the other owners can still pay.
     */
    HealthCheck(final Ledgers ledgers) {
        final int count = ledgers.clients.size();
        final boolean isShadow = ledgers.counters.get(0).isShadow;
        int faults = 0;
        for (int i = 0; i < count; i++) {
            final SuanpanClient client = ledgers.clients.get(i).within(isShadow ? SHADOW_TIMEOUT : TIMEOUT);
            String fault = LedgerCheck.fault(client);
            if (fault == null && !isShadow && !ledgers.counters.get(i).areBoundsChecked) { // the ledger may have been down at the start
                fault = LedgerCheck.boundsFault(client, ledgers.scope);
                ledgers.counters.get(i).forbiddenFacts = fault == null ? LedgerCheck.forbiddenFacts(client, ledgers.scope) : null;
                ledgers.counters.get(i).areBoundsChecked = fault == null;
            }
            if (ledgers.counters.get(i).forbiddenFacts != null) {
                details.put("keyCannot", ledgers.counters.get(i).forbiddenFacts);
            }
            if (fault != null) {
                faults++;
                details.put(count == 1 ? "error" : "errorOfCluster" + (i + 1),
                    fault + LedgerCheck.cure(fault).map(cure -> ". " + cure).orElse(""));
            }
        }
        status = faults < count || isShadow ? "UP" : "DOWN";
        details.put("outboxRows", ledgers.sum(each -> each.outboxRows));
        details.put("stuckRows", ledgers.sum(each -> each.stuckRows));
    }
}

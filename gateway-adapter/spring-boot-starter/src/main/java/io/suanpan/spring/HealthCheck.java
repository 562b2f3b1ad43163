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

    /** Asks the ledger. Stuck rows do not change the status: stopping the application would not help them. */
    HealthCheck(final SuanpanClient client, final Counters counters) {
        final String fault = LedgerCheck.fault(client.within(counters.isShadow ? SHADOW_TIMEOUT : TIMEOUT));
        if (fault != null) {
            details.put("error", fault + LedgerCheck.cure(fault).map(cure -> ". " + cure).orElse(""));
        }
        status = fault == null || counters.isShadow ? "UP" : "DOWN";
        details.put("outboxRows", counters.outboxRows);
        details.put("stuckRows", counters.stuckRows);
    }
}

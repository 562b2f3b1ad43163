package io.suanpan.spring;

import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;

/**
 * Last step of a start, which checks the wallet tables and switches the mode. So an instance that does not come up changes nothing for the
 * others. If the step throws, the start fails.
 * Spring Boot announces the readiness after its web server, its runners and all other listeners.
 */
final class SwitchAfterStart implements ApplicationListener<ApplicationEvent>, Ordered {
    private final ApplicationContext context;
    private final Runnable task;
    private final boolean isOfBoot;
    private final AtomicBoolean hasRun = new AtomicBoolean();
    private volatile boolean isReady;

    SwitchAfterStart(final ApplicationContext context, final Runnable task) {
        this.context = context;
        this.task = task;
        isOfBoot = context.containsLocalBean("springApplicationArguments");
    }

    /** In Spring Boot it comes before the probes learn of the readiness. */
    @Override
    public int getOrder() {
        return isOfBoot ? HIGHEST_PRECEDENCE : LOWEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(final ApplicationEvent event) {
        if (event instanceof ApplicationReadyEvent && context.equals(((ApplicationReadyEvent) event).getApplicationContext())) {
            isReady = true;
        }
        final boolean isLast = !isOfBoot ? event instanceof ContextRefreshedEvent : isReady && event instanceof AvailabilityChangeEvent
            && ((AvailabilityChangeEvent<?>) event).getState() == ReadinessState.ACCEPTING_TRAFFIC;
        if (isLast && context.equals(event.getSource()) && !hasRun.getAndSet(true)) {
            task.run();
        }
    }
}

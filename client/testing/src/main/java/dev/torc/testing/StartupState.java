package dev.torc.testing;

import java.util.List;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;

/** Records the servers' state when a Spring application has started, which is before {@code @BeforeAll} can use it. */
final class StartupState implements SmartLifecycle {
    private final ConfigurableApplicationContext context;
    private final Baseline baseline;
    private final ApplicationListener<ApplicationEvent> listener = this::onEvent;
    private volatile boolean canFlush;
    private volatile boolean used;

    StartupState(ConfigurableApplicationContext context, List<Resp> servers) {
        this.context = context;
        baseline = new Baseline(servers);
        baseline.keepScripts(); // beans outlive a test, and may remember a script's SHA
    }

    /** Prepares the servers for a test, or returns false if they must be replaced, as when startup stored data. */
    synchronized boolean restore() {
        boolean isFirst = !used;
        used = true;
        return canFlush ? baseline.restore() : isFirst;
    }

    /** Spring's startup ends with the refresh. Spring Boot's ends after its runners, when it reports readiness. */
    private void onEvent(ApplicationEvent event) {
        if (!used
                && context.equals(event.getSource())
                && (event instanceof ContextRefreshedEvent
                        || event.getClass().getSimpleName().equals("AvailabilityChangeEvent"))) {
            canFlush = baseline.renew() && baseline.isEmpty();
        }
    }

    /** Registers this late in order to run after the application's own listeners. */
    @Override
    public void start() {
        context.addApplicationListener(listener);
    }

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
        return false; // there is nothing to stop
    }
}

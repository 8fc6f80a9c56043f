package io.barrel.p2p.spring.boot.internal.lifecycle;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.client.map.MapsClient;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.internal.runtime.storage.ContainerDirectory;
import java.util.Optional;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Fails the start of an application that would keep maps or reminders in a {@link ContainerDirectory}. A training run
 * ends before any lifecycle starts. Used by the thread that starts the context.
 */
public final class ContainerDirectoryCheck implements SmartLifecycle {

    /** After the listeners of reminders have been registered, and before the node starts. */
    private static final int PHASE = 1;

    private final BarrelP2p node;
    private final ConfigurableApplicationContext context;
    private volatile boolean checked;

    public ContainerDirectoryCheck(BarrelP2p node, ConfigurableApplicationContext context) {
        this.node = node;
        this.context = context;
    }

    @Override
    public void start() {
        Optional<ContainerDirectory> directory = node.options(ContainerDirectory.class);
        if (directory.isPresent() && usesMapsOrReminders()) {
            throw directory.get().startFailure();
        }
        checked = true;
    }

    private boolean usesMapsOrReminders() {
        return (node.maps() instanceof MapsClient maps && maps.hasOpenedMap())
                || (node.reminders() instanceof RemindersClient reminders && reminders.hasHandlers())
                || new ReplicatedStateDetector(context).injectsMapsOrReminders();
    }

    /** A later start is not checked, because the endpoint may have opened a map meanwhile. */
    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
        return checked;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}

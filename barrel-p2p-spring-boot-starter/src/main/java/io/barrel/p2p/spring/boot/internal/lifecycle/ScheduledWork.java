package io.barrel.p2p.spring.boot.internal.lifecycle;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.internal.support.Switches;
import java.util.List;
import org.springframework.core.env.Environment;

/** A bean of the starter through which the node calls methods of the application when they are due. */
public interface ScheduledWork {

    /** The property that turns all of them off. */
    String SWITCH = P2pProperties.PREFIX + ".schedule.enabled";

    /** Whether {@link #SWITCH} is on. */
    static boolean isEnabled(Environment environment) {
        return Switches.read(environment, SWITCH, true);
    }

    /** Names its jobs or topics. Any thread, once all singletons exist. */
    List<String> names();
}

package io.barrel.p2p.spring.boot.jdbc.faults;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The short form of {@link DatabaseFaults}. */
@Tag("long")
@Tag("extended")
@EnabledOnOs(OS.LINUX)
class DatabaseOperationsIT {

    @Test
    void guaranteesHoldThroughEachOperation() throws Exception {
        new DatabaseFaults().run(0, 1);
    }
}

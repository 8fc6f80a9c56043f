package io.barrel.p2p.test.faults;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Those situations in which nodes come together within seconds. */
@Tag("pre-release")
class OrdinaryHostsIT extends OrdinaryHosts {

    @Override
    @ParameterizedTest
    @EnumSource(names = {"DOCKER", "IPV6_ONLY", "DEAD_ADDRESS", "TUNNEL"})
    void nodesFormACluster(HostSetup situation) throws IOException {
        super.nodesFormACluster(situation);
    }
}

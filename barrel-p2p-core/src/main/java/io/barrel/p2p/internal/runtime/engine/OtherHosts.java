package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.io.discovery.ThisHost;
import io.barrel.p2p.wire.Peer;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the nodes of other hosts in a shared discovery directory or table. A node announces itself before it looks, so
 * of two that start together, at least one finds the other. Blocks as the backend does.
 */
final class OtherHosts {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.NodeAssembly");

    private final BarrelP2pConfig config;
    private final Peer self;

    OtherHosts(BarrelP2pConfig config, Peer self) {
        this.config = config;
        this.self = self;
    }

    /** A clause that names such a node. If there is one, this node has withdrawn its announcement. */
    Optional<String> in(DiscoveryBackend backend) {
        Optional<String> found = Optional.empty();
        try {
            if (backend instanceof FileDiscovery directory && !directory.isWithin(config.dataDir())) {
                found = in(directory);
            } else if (backend instanceof NodeRegistry registry) {
                found = in(registry);
            }
            if (found.isPresent()) {
                backend.withdraw(self.node());
            }
        } catch (IOException e) {
            log.atDebug().setCause(e).log("The backend {} fails, which discovery will report", backend.name());
        }
        return found;
    }

    private Optional<String> in(FileDiscovery directory) throws IOException {
        try {
            directory.announce(self);
        } catch (IOException e) {
            log.atDebug().setCause(e).log("The discovery directory is not writable, but may be readable");
        }
        return directory
                .fileOfAnotherHost(self.node())
                .map(file -> "a node of another host has written " + file + " (delete that file if the node is gone)");
    }

    private Optional<String> in(NodeRegistry registry) throws IOException {
        registry.announce(self);
        return registry.rows().values().stream()
                .filter(row -> row.ageMillis() < NodeRegistry.FRESH.toMillis() && isOfAnotherHost(row))
                .findFirst()
                .map(row -> registry.location() + " lists " + row.node()
                        + " on another host (wait three minutes if that node is gone)");
    }

    /**
     * A loopback address does not tell its host, but the name does, if the node has this node's port or the name is
     * generated. Instances on one host may be given any names, and leave their rows when they are killed.
     */
    private boolean isOfAnotherHost(NodeRegistry.Row row) {
        if (!ThisHost.isLoopback(row.address().host())) {
            return !ThisHost.has(row.address().host());
        }
        return !row.node().host().equals(self.node().host())
                && (row.address().equals(self.address())
                        || (config.nodeName() == null && !ThisHost.listensAt(row.address())));
    }
}

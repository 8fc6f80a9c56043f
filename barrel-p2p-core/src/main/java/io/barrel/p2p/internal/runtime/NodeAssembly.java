package io.barrel.p2p.internal.runtime;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.discovery.StaticDiscovery;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.runtime.engine.JavaModules;
import io.barrel.p2p.internal.runtime.engine.NodeContext;
import io.barrel.p2p.internal.runtime.engine.NodeEngine;
import io.barrel.p2p.internal.runtime.engine.SharedState;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Assembles and starts one run of a node. */
final class NodeAssembly {

    private NodeAssembly() {}

    /**
     * Returns the running engine. If it cannot start, nothing stays open.
     *
     * @param onFailure called on any thread when an unexpected error has cut the node's own work short
     */
    static NodeEngine start(SharedState shared, Capabilities capabilities, Consumer<Throwable> onFailure) {
        BarrelP2pConfig config = shared.config;
        JavaModules.require(config.tls().source() == null);
        NodeContext context = new NodeContext(shared, capabilities, backends(config), onFailure);
        try {
            NodeEngine engine = new NodeEngine(context);
            capabilities.runOn(context.threads());
            engine.start();
            return engine;
        } catch (RuntimeException | Error e) {
            context.abort();
            throw e;
        }
    }

    private static List<DiscoveryBackend> backends(BarrelP2pConfig config) {
        List<DiscoveryBackend> backends = new ArrayList<>();
        List<ContactSpec> contacts = new ArrayList<>();
        for (String contact : config.contactNodes()) {
            contacts.add(parse(contact, config.listenPort()));
        }
        if (!contacts.isEmpty()) {
            backends.add(new StaticDiscovery(contacts));
        }
        backends.addAll(config.discovery());
        return backends;
    }

    private static ContactSpec parse(String contact, int defaultPort) {
        try {
            return ContactSpec.parse(contact, defaultPort);
        } catch (MalformedInputException e) {
            InvalidConfigurationException refusal =
                    new InvalidConfigurationException("contact-nodes", contact, "cannot be used: " + e.getMessage());
            refusal.initCause(e);
            throw refusal;
        }
    }
}

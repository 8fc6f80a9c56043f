package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.discovery.DnsDiscovery;
import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.discovery.StaticDiscovery;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.springframework.beans.factory.ListableBeanFactory;

/** Creates the backends that {@code discovery.backends} lists. A bean replaces the built-in backend of its name. */
final class DiscoverySelection {

    private static final List<String> BUILT_IN = List.of("static", "file", "dns");

    private final ListableBeanFactory beans;
    private final P2pProperties node;

    DiscoverySelection(ListableBeanFactory beans, P2pProperties node) {
        this.beans = beans;
        this.node = node;
    }

    /**
     * The backends in the order of the property; a built-in one without contacts, names or files is left out.
     *
     * @throws InvalidConfigurationException if a name is neither a built-in backend nor a bean, or a contact is invalid
     */
    List<DiscoveryBackend> select(DiscoveryProperties properties) {
        List<String> names = properties.backends();
        List<DiscoveryBackend> selected = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            selected.addAll(named(names.get(i), "discovery.backends[" + i + "]", properties));
        }
        return selected;
    }

    /** The backend of a property such as {@code discovery.dir}, if that has a value and the backend is not listed. */
    static Optional<String> unlistedBackendOf(String property, DiscoveryProperties properties) {
        DiscoveryProperties.Static fixed = properties.staticContacts();
        Optional<String> backend = switch (property) {
            case "discovery.static.contacts" ->
                fixed.contacts().stream().findAny().map(any -> "static");
            case "discovery.static.file" -> Optional.ofNullable(fixed.file()).map(any -> "static");
            case "discovery.dir" -> Optional.ofNullable(properties.dir()).map(any -> "file");
            case "discovery.dns.names" ->
                properties.dns().names().stream().findAny().map(any -> "dns");
            default -> Optional.empty();
        };
        return backend.filter(name -> !properties.backends().contains(name));
    }

    private List<DiscoveryBackend> named(String name, String property, DiscoveryProperties properties) {
        if (beans.containsBean(name) && beans.isTypeMatch(name, DiscoveryBackend.class)) {
            return List.of(beans.getBean(name, DiscoveryBackend.class));
        }
        int port = node.listenPort();
        if (name.equals("static")) {
            return staticBackends(properties.staticContacts(), port);
        }
        if (name.equals("file")) {
            Path dir = PathProperty.ofNullable("discovery.dir", properties.dir());
            return List.of(new FileDiscovery(
                    dir != null
                            ? dir
                            : PathProperty.of("data-dir", node.dataDir()).resolve("discovery")));
        }
        if (name.equals("dns")) {
            List<String> names = properties.dns().names();
            return names.isEmpty()
                    ? List.of()
                    : List.of(new DnsDiscovery(Contacts.parseNames("discovery.dns.names", names, port)));
        }
        throw unknown(name, property);
    }

    private static List<DiscoveryBackend> staticBackends(DiscoveryProperties.Static properties, int port) {
        List<DiscoveryBackend> backends = new ArrayList<>();
        if (!properties.contacts().isEmpty()) {
            backends.add(new StaticDiscovery(Contacts.parse("discovery.static.contacts", properties.contacts(), port)));
        }
        Path file = PathProperty.ofNullable("discovery.static.file", properties.file());
        if (file != null) {
            backends.add(new StaticDiscovery(file, port));
        }
        return backends;
    }

    private InvalidConfigurationException unknown(String name, String property) {
        TreeSet<String> known = new TreeSet<>(List.of(beans.getBeanNamesForType(DiscoveryBackend.class)));
        known.removeAll(BUILT_IN);
        List<String> all = new ArrayList<>(BUILT_IN);
        all.addAll(known);
        return new InvalidConfigurationException(
                property,
                name,
                "must be one of " + String.join(", ", all) + ", or the name of a DiscoveryBackend bean you define");
    }
}

package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * Where contacts are looked for, in addition to the contact nodes.
 *
 * @param backends Discovery backends in order: static, file, dns, or the name of a DiscoveryBackend bean.
 * @param dir Directory through which nodes with the file backend find each other. By default the directory discovery below the data
 *     directory, which only this node uses.
 * @param staticContacts The static backend.
 * @param dns The DNS backend.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".discovery")
public record DiscoveryProperties(
        @DefaultValue({"static", "file", "dns"}) List<String> backends,
        @Nullable String dir,
        @Name("static") @DefaultValue Static staticContacts,
        @DefaultValue Dns dns) {

    /** Takes copies of the lists. */
    public DiscoveryProperties {
        backends = List.copyOf(backends);
    }

    /**
     * The static backend.
     *
     * @param contacts Contacts of the static backend, in the forms of contact-nodes.
     * @param file Topology file of the static backend: one contact per line, read again at each look-up.
     */
    public record Static(
            @DefaultValue List<String> contacts, @Nullable String file) {

        /** Takes copies of the lists. */
        public Static {
            contacts = List.copyOf(contacts);
        }
    }

    /**
     * The DNS backend.
     *
     * @param names DNS names whose addresses are contacts, as name[:port]; for _service._udp.name SRV records are looked up. Without a
     *     port, this node's own listen-port is used.
     */
    public record Dns(@DefaultValue List<String> names) {

        /** Takes copies of the lists. */
        public Dns {
            names = List.copyOf(names);
        }
    }
}

package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.engine.AdoptionConfig;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies the properties of the node itself to its configuration. The records of the core check the bounds. */
final class NodeConfigMapper {

    private NodeConfigMapper() {}

    /**
     * Creates a builder with the values of the properties, without contacts.
     *
     * @throws InvalidConfigurationException naming the property that is out of bounds
     */
    static BarrelP2pConfig.Builder of(P2pProperties properties) {
        AdvertisedAddress advertised = AdvertisedAddress.parse(properties.advertiseAddress());
        String bindAddress = properties.bindAddress();
        String formerOwner = properties.adoptDataOf();
        BarrelP2pConfig.Builder builder = BarrelP2pConfig.builder()
                .nodeName(nodeName(properties.nodeName()))
                .clusterName(properties.clusterName())
                .bindAddress(bindAddress == null ? null : UserText.value(bindAddress))
                .listenPort(properties.listenPort())
                .advertiseHost(advertised.host())
                .advertisePort(advertised.port())
                .dataDir(PathProperty.of("data-dir", properties.dataDir()))
                .metadata(properties.metadata());
        return formerOwner == null ? builder : builder.with(AdoptionConfig.of(UserText.value(formerOwner)));
    }

    /**
     * Adds the contacts.
     *
     * @throws InvalidConfigurationException naming the contact that cannot be read
     */
    static void addContacts(BarrelP2pConfig.Builder builder, List<String> contactNodes, int listenPort) {
        // Parsed here only so that an invalid one is reported with its index; the node parses them again.
        Contacts.parse("contact-nodes", contactNodes, listenPort);
        builder.contactNodes(contactNodes);
    }

    private static @Nullable NodeId nodeName(@Nullable String name) {
        if (name == null) {
            return null;
        }
        try {
            return NodeId.of(UserText.value(name));
        } catch (MalformedInputException e) {
            throw new InvalidConfigurationException(
                    "node-name",
                    name,
                    "must have the form name@host, made of letters, digits, '_', '.' and '-';"
                            + " remove it to have a name derived",
                    e);
        }
    }
}

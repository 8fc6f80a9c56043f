package io.barrel.p2p.internal.runtime.link;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.protocol.relay.RelayOutput;
import io.barrel.p2p.wire.NodeId;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and closes links that are relayed over other nodes. On the loop. */
public final class RelayedLinks {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.links.RelayedLinks");

    private final LinkTable links;

    /** The relayed ones among these links. */
    public RelayedLinks(LinkTable links) {
        this.links = links;
    }

    /** Dials a node over others. */
    public void connect(RelayOutput.ConnectOver connect) {
        if (connect.failure() != null) {
            NodeId peer = connect.peer().node();
            log.atInfo()
                    .addKeyValue("peer", peer)
                    .log("Reaching {} over {}: {}", peer, connect.route().via(), connect.failure());
        }
        links.connect(connect.peer(), connect.route());
    }

    /** Closes the link that has this route, if there is one. */
    public void abandon(Route route) {
        links.link(route.target())
                .filter(link -> link.route().equals(Optional.of(route)))
                .ifPresent(link -> link.close(CloseReason.IDLE));
    }
}

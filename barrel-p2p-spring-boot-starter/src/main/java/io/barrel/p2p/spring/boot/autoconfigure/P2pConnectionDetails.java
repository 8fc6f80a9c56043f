package io.barrel.p2p.spring.boot.autoconfigure;

import java.util.List;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/** Where to find the cluster. Such a bean replaces {@code barrel.p2p.contact-nodes}, for tests and service bindings. */
public interface P2pConnectionDetails extends ConnectionDetails {

    /** The seed nodes to join through, in the forms of {@code barrel.p2p.contact-nodes}. */
    List<String> contactNodes();
}

package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.io.discovery.ThisHost;
import io.barrel.p2p.internal.runtime.engine.LoopbackGuard;

/** Fails the start of a node without a secret, if its database is shared with another host. */
public final class OtherHosts {

    private OtherHosts() {}

    /** Refuses a database that runs on another host. */
    public static void refuseDatabase(Database database) {
        for (String host : JdbcUrls.hosts(database.url())) {
            if (!ThisHost.has(host)) {
                throw LoopbackGuard.refusal("barrel.p2p.jdbc.enabled uses a database on the host " + host);
            }
        }
    }

    /** Refuses a table that lists a running node of another host, as behind a connection pooler on each host. */
    public static void refuseNodes(Database database) {
        for (NodeRegistry.Row row : new NodeTable(database).read()) {
            if (row.ageMillis() < NodeRegistry.FRESH.toMillis()
                    && !ThisHost.has(row.address().host())) {
                throw LoopbackGuard.refusal("the database lists " + row.node() + " at " + row.address());
            }
        }
    }
}

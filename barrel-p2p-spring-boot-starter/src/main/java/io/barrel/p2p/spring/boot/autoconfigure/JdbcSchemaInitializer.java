package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.PartitionPolicy;
import io.barrel.p2p.internal.io.discovery.ThisHost;
import io.barrel.p2p.internal.runtime.engine.LoopbackGuard;
import io.barrel.p2p.replica.PartConfig;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.Schema;
import io.barrel.p2p.spring.boot.internal.support.TrainingRun;
import io.barrel.p2p.spring.boot.jdbc.JdbcFenceProperties.InitializeSchema;
import io.barrel.p2p.spring.boot.jdbc.JdbcProperties;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Creates or checks the tables of the enabled parts: after the application's migrations and before the node starts. */
final class JdbcSchemaInitializer implements SmartInitializingSingleton, AutoCloseable {

    private final Database database;
    private final JdbcProperties properties;
    private final Supplier<BarrelP2pConfig> config;
    private final boolean grantsLeases;

    /** Creates an initializer; {@code grantsLeases} is false if that part is off, or there is another arbiter. */
    JdbcSchemaInitializer(
            Database database, JdbcProperties properties, Supplier<BarrelP2pConfig> config, boolean grantsLeases) {
        this.database = database;
        this.properties = properties;
        this.config = config;
        this.grantsLeases = grantsLeases;
    }

    @Override
    public void afterSingletonsInstantiated() {
        database.cluster();
        if (TrainingRun.isActive()) {
            return;
        }
        database.dialect();
        // Before any table is written, and so before the node checks its other settings.
        if (LoopbackGuard.refusesOtherHosts(config.get())) {
            for (String host : database.hosts()) {
                if (!ThisHost.has(host)) {
                    throw LoopbackGuard.refusal("barrel.p2p.jdbc.enabled uses a database on the host " + host);
                }
            }
        }
        Schema schema = new Schema(database);
        InitializeSchema when = properties.initializeSchema();
        boolean create = when == InitializeSchema.ALWAYS
                || (when == InitializeSchema.EMBEDDED && Schema.isEmbedded(database.dataSource()));
        tables().forEach((table, part) -> {
            if (create) {
                schema.create(table);
            }
            schema.require(table, "jdbc." + part + ".enabled");
            database.keys().watch(database.key(table));
        });
        if (grantsLeases && config.get().parts().stream().noneMatch(JdbcSchemaInitializer::choosesAvailability)) {
            schema.requireLeasePrivileges();
        }
    }

    private static boolean choosesAvailability(PartConfig part) {
        return part instanceof ClaimConfig claims && claims.duringPartition() == PartitionPolicy.AVAILABILITY;
    }

    @Override
    public void close() {
        database.keys().close();
    }

    /** The tables in use, each with the name of its part. */
    private Map<String, String> tables() {
        Map<String, String> tables = new LinkedHashMap<>();
        if (properties.discovery().enabled()) {
            tables.put("p2p_node", "discovery");
        }
        if (properties.store().enabled()) {
            tables.put("p2p_entry", "store");
        }
        if (properties.outbox().enabled()) {
            tables.put("p2p_outbox", "outbox");
        }
        if (properties.exactlyOnce().enabled()) {
            tables.put("p2p_run", "exactly-once");
        }
        if (grantsLeases) {
            tables.put("p2p_lease", "lease");
        }
        return tables;
    }
}

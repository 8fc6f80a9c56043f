package io.barrel.p2p.spring.boot.test;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.Assert;

/**
 * A bean of each test context whose node uses no cluster but those of this JVM's tests. It can empty that node. Test
 * threads share the copy-on-write list of open contexts.
 */
final class IsolatedNode implements DisposableBean {

    static final String REFUSAL = "@P2pCleanStart deletes a node's maps, reminders and jobs, so the node must be"
            + " isolated. Remove the annotation, or the test's own barrel.p2p.data-dir, seed nodes and, with a"
            + " database, barrel.p2p.cluster-name";

    /** A node without peers is synchronized at once, or after barrel.p2p.claim.arrival-timeout. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final List<IsolatedNode> open = new CopyOnWriteArrayList<>();

    private final ConfigurableApplicationContext context;

    IsolatedNode(ConfigurableApplicationContext context) {
        this.context = context;
        open.add(this);
    }

    /** Also empties the other contexts of its cluster, which would bring the entries back. Paused ones stay paused. */
    void restartEmpty() throws InterruptedException {
        BarrelP2pConfig config = context.getBean(BarrelP2pConfig.class);
        Path temporary = context.getBean(TestDirectory.class).path();
        // Asks the configuration, since the application's code may override the properties.
        Assert.state(config.dataDir().equals(temporary) && config.contactNodes().isEmpty(), REFUSAL);
        List<IsolatedNode> cluster =
                open.stream().filter(other -> other.cluster().equals(cluster())).toList();
        List<IsolatedNode> running = cluster.stream()
                .filter(other -> other.equals(this) || other.node().node().isPresent())
                .toList();
        running.forEach(other -> other.context.pause());
        try {
            cluster.forEach(other -> other.node().deleteEntries());
            context.getBeanProvider(TestClusterName.class).ifAvailable(name -> name.deleteRowsOf(cluster()::equals));
        } finally {
            running.forEach(other -> other.context.restart());
        }
        Assert.state(node().synchronization().await(PATIENCE), "The node is not synchronized after its restart");
    }

    /** A key that is equal for the nodes of one cluster: the generated name with a database, otherwise this object. */
    private Object cluster() {
        boolean named = context.getBeanNamesForType(TestClusterName.class).length > 0;
        return named ? context.getBean(BarrelP2pConfig.class).clusterName() : this;
    }

    private BarrelP2p node() {
        return context.getBean(BarrelP2p.class);
    }

    @Override
    public void destroy() {
        open.remove(this);
    }
}

package io.barrel.p2p.spring.boot.test;

import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import java.time.Duration;
import java.util.List;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/** Resets the application's node after each {@code @P2pTest}: it runs, is alone, and its network has no faults. */
final class P2pTestExecutionListener extends AbstractTestExecutionListener {

    @Override
    public void beforeTestMethod(TestContext testContext) {
        if (P2pTestContextCustomizerFactory.isP2pTest(testContext.getTestClass())) {
            Cluster.prepare(testContext.getApplicationContext());
        }
    }

    @Override
    public void afterTestMethod(TestContext testContext) {
        if (P2pTestContextCustomizerFactory.isP2pTest(testContext.getTestClass())
                && testContext.hasApplicationContext()) {
            Cluster.reset(testContext.getApplicationContext());
        }
    }

    /** A separate class, because Spring also creates the listener without the test kit. */
    private static final class Cluster {

        /** A context may belong to a test on another thread. In a second, the node has offered its services. */
        static void prepare(ApplicationContext context) {
            if (of(context) instanceof InMemoryCluster inMemory) {
                inMemory.moveToCurrentThread();
                inMemory.advance(Duration.ofSeconds(1));
            }
        }

        static void reset(ApplicationContext context) {
            TestCluster cluster = of(context);
            cluster.heal();
            List<TestNode> nodes = cluster.nodes();
            nodes.subList(1, nodes.size()).forEach(cluster::remove);
            TestNode application = nodes.get(0);
            switch (application.state()) {
                case PAUSED -> cluster.resume(application);
                case STOPPED, CRASHED -> cluster.restart(application);
                case RUNNING -> {}
            }
        }

        private static TestCluster of(ApplicationContext context) {
            return context.getBean(P2pTestContextCustomizer.CLUSTER, TestCluster.class);
        }
    }
}

package io.barrel.p2p.test;

import java.time.Duration;
import java.util.Collection;

/** Injects faults into the nodes of a test cluster, and checks that their state allows it. */
final class NodeFaults {

    private final TestCluster cluster;

    NodeFaults(TestCluster cluster) {
        this.cluster = cluster;
    }

    void partition(Collection<TestNode> side) {
        for (TestNode inside : side) {
            for (TestNode outside : cluster.nodes()) {
                if (!side.contains(outside)) {
                    cluster.cut(inside, outside);
                    cluster.cut(outside, inside);
                }
            }
        }
    }

    void pause(TestNode node) {
        require(node, TestNode.State.RUNNING);
        node.host().pause();
        node.state(TestNode.State.PAUSED);
    }

    void resume(TestNode node) {
        require(node, TestNode.State.PAUSED);
        node.state(TestNode.State.RUNNING);
        node.host().resume();
    }

    void crash(TestNode node) {
        if (node.isUp()) {
            node.state(TestNode.State.CRASHED);
            node.host().crash();
            node.p2p().stop(Duration.ZERO);
        }
    }

    void stop(TestNode node) {
        if (node.state() == TestNode.State.PAUSED) {
            resume(node);
        }
        if (node.isUp()) {
            node.p2p().stop();
            node.state(TestNode.State.STOPPED);
        }
    }

    private static void require(TestNode node, TestNode.State state) {
        if (node.state() != state) {
            throw new IllegalStateException(node.name() + " is " + node.state() + ", not " + state);
        }
    }
}

package io.barrel.p2p.internal.protocol.plumtree;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.wire.NodeId;
import org.junit.jupiter.api.Test;

class PushPeersTests {

    private static final NodeId A = NodeId.of("a@h");
    private static final NodeId B = NodeId.of("b@h");

    private final PushPeers tree = new PushPeers();

    @Test
    void listsFollowEachChange() {
        assertThat(tree.eager()).isEmpty();
        tree.add(A);
        tree.add(B);
        assertThat(tree.eager()).containsExactly(A, B);
        assertThat(tree.makeLazy(A)).isTrue();
        assertThat(tree.makeLazy(A)).isFalse();
        assertThat(tree.eager()).containsExactly(B);
        assertThat(tree.lazy()).containsExactly(A);
        tree.makeEager(A);
        assertThat(tree.lazy()).isEmpty();
        tree.makeLazy(B);
        tree.makeAllEager();
        assertThat(tree.eager()).containsExactly(A, B);
        tree.remove(A);
        assertThat(tree.eager()).containsExactly(B);
    }

    @Test
    void listsAreMadeOnceForEachChange() {
        tree.add(A);
        Iterable<NodeId> before = tree.eager();
        tree.makeEager(A);
        assertThat(tree.eager()).isSameAs(before);
    }

    @Test
    void otherNodesGetNoEdge() {
        tree.makeEager(A);
        assertThat(tree.makeLazy(A)).isFalse();
        assertThat(tree.contains(A)).isFalse();
    }
}

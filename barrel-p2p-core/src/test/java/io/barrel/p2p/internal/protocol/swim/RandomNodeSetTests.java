package io.barrel.p2p.internal.protocol.swim;

import static io.barrel.p2p.internal.protocol.swim.RosterNet.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SplittableRandom;

/** A set from which any is taken at random. */
class RandomNodeSetTests {

    @Property(tries = 200)
    void behavesLikeASet(Inputs inputs) {
        SplittableRandom random = new SplittableRandom(inputs.nextLong());
        RandomNodeSet set = new RandomNodeSet();
        Set<NodeId> model = new LinkedHashSet<>();
        for (int i = 0; i < 200; i++) {
            NodeId node = node("n" + random.nextInt(12));
            if (model.remove(node)) {
                set.remove(node);
            } else {
                model.add(node);
                set.add(node);
            }
            if (!model.isEmpty() && random.nextBoolean()) {
                assertThat(model).contains(set.pickRandom(random));
            }
            assertThat(set.size()).isEqualTo(model.size());
            assertThat(set.isEmpty()).isEqualTo(model.isEmpty());
        }
        Set<NodeId> seen = new HashSet<>();
        for (int i = 0; i < 1_000 && !set.isEmpty(); i++) {
            seen.add(set.pickRandom(random));
        }
        assertThat(seen).isEqualTo(model);
    }
}

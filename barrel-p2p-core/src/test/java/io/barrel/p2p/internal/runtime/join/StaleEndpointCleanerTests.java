package io.barrel.p2p.internal.runtime.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.io.discovery.StaleEndpoint;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StaleEndpointCleanerTests {

    private static final StaleEndpoint DEAD = outdated("dead@h");
    private static final StaleEndpoint MEMBER = outdated("member@h");
    private static final StaleEndpoint ANSWERS = outdated("answers@h");

    private final List<Contact> probed = new ArrayList<>();
    private final List<StaleEndpoint> removed = new ArrayList<>();
    private Consumer<Boolean> answer = answered -> {};
    private boolean joined = true;
    private final StaleEndpointCleaner leftovers = new StaleEndpointCleaner(
            node -> node.equals(MEMBER.contact().node()), () -> joined, this::probe, removed::add);

    @Test
    void silentNonMemberIsRemoved() {
        leftovers.check(List.of(MEMBER, ANSWERS, DEAD));
        answer.accept(true);
        answer.accept(false);

        assertThat(probed).containsExactly(ANSWERS.contact(), DEAD.contact());
        assertThat(removed).containsExactly(DEAD);
    }

    @Test
    void isolatedNodeRemovesNothing() {
        leftovers.check(List.of(DEAD, ANSWERS));
        joined = false;
        answer.accept(false);
        leftovers.check(List.of(DEAD));

        assertThat(probed).containsExactly(DEAD.contact());
        assertThat(removed).isEmpty();
    }

    @Test
    void oneEndpointIsProbedAtATime() {
        leftovers.check(List.of(DEAD));
        leftovers.check(List.of(ANSWERS));

        assertThat(probed).containsExactly(DEAD.contact());
    }

    private void probe(Contact contact, Consumer<Boolean> answered) {
        probed.add(contact);
        answer = answered;
    }

    private static StaleEndpoint outdated(String node) {
        return new StaleEndpoint(new Contact(NodeId.of(node), new PeerAddress("h", 1)), FileTime.fromMillis(0));
    }
}

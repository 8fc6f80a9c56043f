package io.barrel.p2p.internal.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.ReplicaNet.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A durable replica that catches up asks for the next chunk of entries before it merges the last one. */
class FetchAheadTests {

    private static final int CHUNK = EntryChunk.MAX_ENTRIES;
    private static final int KEYS = 4 * CHUNK;
    private static final Duration MOMENT = Duration.ofMillis(100);

    private final ReplicaNet net = new ReplicaNet(1);

    private Node founder() {
        Node founder = net.start("founder", Map.of());
        founder.handle(new SyncInput.ContactsTried(ContactSearchResult.ALONE));
        IntStream.range(0, KEYS).forEach(key -> founder.put("k" + key, "v"));
        return founder;
    }

    /** How many entries a node had merged when it sent each request to fetch. */
    private static List<Integer> mergedAtEachFetch(Node node) {
        List<Integer> counts = new ArrayList<>();
        int merged = 0;
        for (Object output : node.outputs) {
            if (output instanceof ReplicaOutput.Changed) {
                merged++;
            } else if (output instanceof RecordingEffects.Send send
                    && send.message(ReplicaEnvelope.class).message() instanceof ReplicaMessage.Fetch) {
                counts.add(merged);
            }
        }
        return counts;
    }

    private void runUntilFirstChunkReaches(Node node) {
        for (int millis = 0; millis < 100 && node.entriesReceived == 0; millis++) {
            net.run(Duration.ofMillis(1));
        }
        assertThat(node.entriesReceived).isEqualTo(CHUNK);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 50})
    void requestsAreOneChunkAheadOfTheMergeEvenIfTimersAreLate(long timerLag) {
        net.timerLag = timerLag;
        Node founder = founder();
        Node joiner = net.start("joiner", Map.of());
        net.run(MOMENT);

        assertThat(mergedAtEachFetch(joiner)).containsExactly(0, 0, CHUNK, 2 * CHUNK);
        assertThat(joiner.isSynchronized()).isTrue();
        assertThat(joiner.content()).isEqualTo(founder.content());
    }

    @Test
    void chunkIsMergedWhileTheNextRequestTravels() {
        founder();
        Node joiner = net.start("joiner", Map.of());
        runUntilFirstChunkReaches(joiner);

        assertThat(mergedAtEachFetch(joiner)).containsExactly(0, 0);
        assertThat(joiner.replica.size()).isEqualTo(CHUNK);
    }

    @Test
    void chunkOfAnAbandonedSessionIsFetchedAgain() {
        net.timerLag = 1;
        Node founder = founder();
        Node joiner = net.start("joiner", Map.of());
        runUntilFirstChunkReaches(joiner);
        net.unlink(joiner, founder);
        net.run(MOMENT);
        assertThat(joiner.replica.size()).isZero();
        assertThat(joiner.isSynchronized()).isFalse();

        net.link(joiner, founder);
        net.run(MOMENT);
        assertThat(joiner.content()).isEqualTo(founder.content());
    }

    /** The codec refuses a push of more than one chunk. */
    @Test
    void removalsOfTwoChunksArePushedSeparately() {
        SyncSession session = new SyncSession(
                new EntryDiff(new DigestTree(entry -> false), ReplicaNet.OPEN, false), ReplicaNet.node("peer"), 1);
        List<ReplicaEntry> removals = IntStream.range(0, 2 * CHUNK)
                .mapToObj(key -> ReplicaNet.tombstone("k" + key, 1).archived())
                .toList();
        session.push(removals);

        assertThat(session.next(entry -> false)).isEqualTo(new ReplicaMessage.Push(1, removals.subList(0, CHUNK)));
        assertThat(session.next(entry -> false))
                .isEqualTo(new ReplicaMessage.Push(1, removals.subList(CHUNK, 2 * CHUNK)));
    }
}

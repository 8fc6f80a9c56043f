package io.barrel.p2p.internal.protocol.replica;

import static io.barrel.p2p.internal.protocol.replica.ReplicaNet.bytes;
import static io.barrel.p2p.internal.protocol.replica.ReplicaNet.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DigestTreeTests {

    private static final Comparator<ReplicaEntry> PLACE = (a, b) -> a.comparePosition(b.keyHash(), b.key());

    @Property(tries = 60)
    void behavesLikeAMap(Inputs inputs) {
        int keys = inputs.intBetween(1, 3_000);
        SplittableRandom random = new SplittableRandom(inputs.nextLong());
        DigestTree tree = new DigestTree(ReplicaEntry::isTombstone);
        Map<ByteString, ReplicaEntry> model = new HashMap<>();
        for (int i = 0; i < 2 * keys; i++) {
            String key = "k" + random.nextInt(keys);
            if (random.nextInt(4) == 0) {
                assertThat(tree.remove(bytes(key))).isEqualTo(model.remove(bytes(key)));
            } else {
                ReplicaEntry entry = random.nextInt(5) == 0
                        ? ReplicaNet.tombstone(key, 1 + random.nextInt(100))
                        : entry(key, 1 + random.nextInt(100), "v" + i);
                tree.put(entry);
                model.put(entry.key(), entry);
            }
        }
        check(tree, model, random);
    }

    @Property(tries = 20)
    void shrinksToNothingAgain(Inputs inputs) {
        long seed = inputs.nextLong();
        List<ReplicaEntry> entries = entries(2_000);
        DigestTree tree = tree(entries);
        Collections.shuffle(entries, new Random(seed));
        Map<ByteString, ReplicaEntry> model = new HashMap<>();
        entries.forEach(entry -> model.put(entry.key(), entry));
        SplittableRandom random = new SplittableRandom(seed);
        for (ReplicaEntry entry : entries) {
            tree.remove(entry.key());
            model.remove(entry.key());
            if (random.nextInt(300) == 0) {
                check(tree, model, random);
            }
        }
        check(tree, model, random);
        assertThat(tree.digest(HashPrefix.ROOT, true)).isZero();
    }

    private static void check(DigestTree tree, Map<ByteString, ReplicaEntry> model, SplittableRandom random) {
        List<ReplicaEntry> sorted = model.values().stream().sorted(PLACE).toList();
        assertThat(tree.size()).isEqualTo(model.size());
        assertThat(walk(tree, HashPrefix.ROOT, ByteString.EMPTY)).isEqualTo(sorted);
        assertThat(tree.expirable()).isEqualTo((int)
                sorted.stream().filter(ReplicaEntry::isTombstone).count());
        for (int i = 0; i < 30; i++) {
            HashPrefix prefix = HashPrefix.ROOT;
            long hash = sorted.isEmpty() || i % 2 == 0
                    ? random.nextLong()
                    : sorted.get(random.nextInt(sorted.size())).keyHash();
            for (int depth = random.nextInt(i % 3 == 0 ? 17 : 4); depth > 0; depth--) {
                prefix = prefix.child(HashPrefix.childOf(prefix.depth(), hash));
            }
            HashPrefix requested = prefix;
            List<ReplicaEntry> below = sorted.stream()
                    .filter(entry -> requested.contains(entry.keyHash()))
                    .toList();
            assertThat(tree.size(requested, true)).isEqualTo(below.size());
            assertThat(tree.digest(requested, true))
                    .isEqualTo(below.stream().mapToLong(ReplicaEntry::hash).sum());
            assertThat(walk(tree, requested, ByteString.EMPTY)).isEqualTo(below);
            ReplicaEntry after = entry("k" + random.nextInt(3_000), 1, "");
            assertThat(walk(tree, requested, after.key()))
                    .isEqualTo(below.stream()
                            .filter(entry -> PLACE.compare(entry, after) > 0)
                            .toList());
        }
        model.forEach((key, entry) -> assertThat(tree.get(key)).isEqualTo(entry));
    }

    @Property(tries = 50)
    void digestIsIndependentOfInsertionOrder(Inputs inputs) {
        long seed = inputs.nextLong();
        int count = inputs.intBetween(0, 500);
        List<ReplicaEntry> entries = entries(count);
        long digest = tree(entries).digest(HashPrefix.ROOT, true);
        Collections.shuffle(entries, new Random(seed));
        assertThat(tree(entries).digest(HashPrefix.ROOT, true)).isEqualTo(digest);
    }

    @Test
    void treesOfDifferentShapeHaveTheSameDigestsEverywhere() {
        List<ReplicaEntry> entries = entries(600);
        DigestTree grown = tree(entries);
        DigestTree shrunk = tree(entries(20_000));
        for (ReplicaEntry entry : entries(20_000).subList(600, 20_000)) {
            shrunk.remove(entry.key());
        }
        DigestTree overwritten = tree(entries);
        entries.forEach(entry -> overwritten.put(entry(entry.key().toStringUtf8(), 9, "other")));
        entries.forEach(overwritten::put);
        for (ReplicaEntry entry : entries) {
            HashPrefix prefix = HashPrefix.ROOT;
            while (prefix.depth() < HashPrefix.MAX_DEPTH) {
                prefix = prefix.child(HashPrefix.childOf(prefix.depth(), entry.keyHash()));
                assertThat(shrunk.digest(prefix, true))
                        .isEqualTo(grown.digest(prefix, true))
                        .isNotZero();
                assertThat(overwritten.digest(prefix, true)).isEqualTo(grown.digest(prefix, true));
            }
        }
    }

    @Test
    void everyPartOfAnEntryCounts() {
        ReplicaEntry entry = entry("ab", 1, "c");
        List<ReplicaEntry> others = List.of(
                entry("abc", 1, ""),
                entry("ab", 2, "c"),
                entry("ab", 1, "d"),
                entry("ab", 1, ""),
                ReplicaNet.tombstone("ab", 1),
                entry("ac", 1, "c"));
        assertThat(others)
                .extracting(ReplicaEntry::hash)
                .doesNotHaveDuplicates()
                .doesNotContain(entry.hash());
        assertThat(entry("ab", 1, "c")).isEqualTo(entry).hasSameHashCodeAs(entry);
        assertThat(others).doesNotContain(entry);
    }

    @Test
    void keysOfOneHashShareALeafAtTheGreatestDepth() {
        DigestTree tree = tree(entries(2_000));
        List<ReplicaEntry> colliding = HashCollisions.entries(DigestTree.MAX_LEAF);
        assertThat(colliding)
                .extracting(ReplicaEntry::keyHash)
                .containsOnly(colliding.get(0).keyHash());
        colliding.forEach(tree::put);
        assertThat(tree.isFullAt(colliding.get(0).keyHash())).isTrue();
        assertThat(tree.size()).isEqualTo(2_000 + colliding.size());
        colliding.forEach(entry -> assertThat(tree.get(entry.key())).isEqualTo(entry));
        colliding.forEach(entry -> assertThat(tree.remove(entry.key())).isEqualTo(entry));
        assertThat(tree.digest(HashPrefix.ROOT, true))
                .isEqualTo(tree(entries(2_000)).digest(HashPrefix.ROOT, true));
    }

    @Test
    void walkStopsWhenItsVisitorReturnsFalse() {
        DigestTree tree = tree(entries(1_000));
        List<ReplicaEntry> seen = new ArrayList<>();
        boolean finished = tree.walk(HashPrefix.ROOT, ByteString.EMPTY, entry -> {
            seen.add(entry);
            return seen.size() < 10;
        });
        assertThat(finished).isFalse();
        assertThat(seen)
                .hasSize(10)
                .isEqualTo(walk(tree, HashPrefix.ROOT, ByteString.EMPTY).subList(0, 10));
    }

    @Test
    void walkOverExpirableEntriesVisitsFewOthers() {
        DigestTree tree = tree(entries(10_000));
        tree.put(ReplicaNet.tombstone("gone", 1));
        List<ReplicaEntry> seen = new ArrayList<>();
        assertThat(tree.walk(DigestTree.Scope.EXPIRABLE, HashPrefix.ROOT, ByteString.EMPTY, seen::add))
                .isTrue();
        assertThat(seen).hasSizeLessThanOrEqualTo(16 * DigestTree.MAX_LEAF).contains(ReplicaNet.tombstone("gone", 1));
    }

    private static List<ReplicaEntry> walk(DigestTree tree, HashPrefix prefix, ByteString after) {
        List<ReplicaEntry> seen = new ArrayList<>();
        assertThat(tree.walk(prefix, after, seen::add)).isTrue();
        return seen;
    }

    private static DigestTree tree(List<ReplicaEntry> entries) {
        DigestTree tree = new DigestTree(ReplicaEntry::isTombstone);
        entries.forEach(tree::put);
        return tree;
    }

    private static List<ReplicaEntry> entries(int count) {
        List<ReplicaEntry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(entry("key" + i, 1, "value" + i));
        }
        return entries;
    }

    @Test
    void withoutItsArchiveATreeIsLikeOneThatLacksTheseEntries() {
        List<ReplicaEntry> entries = entries(2_000);
        DigestTree tree = tree(entries);
        entries.subList(20, 2_000).forEach(entry -> tree.put(entry.archived()));
        DigestTree active = tree(entries.subList(0, 20));

        for (HashPrefix prefix : List.of(
                HashPrefix.ROOT,
                HashPrefix.ROOT.child(3),
                HashPrefix.ROOT.child(3).child(1).child(7))) {
            assertThat(tree.digest(prefix, false)).isEqualTo(active.digest(prefix, true));
            assertThat(tree.size(prefix, false)).isEqualTo(active.size(prefix, true));
            assertThat(tree.digest(prefix, true)).isEqualTo(tree(entries).digest(prefix, true));
        }
        List<ReplicaEntry> seen = new ArrayList<>();
        tree.walk(DigestTree.Scope.ACTIVE, HashPrefix.ROOT, ByteString.EMPTY, seen::add);
        assertThat(seen).containsExactlyInAnyOrderElementsOf(entries.subList(0, 20));
    }
}

package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Branch;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Compare;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Difference;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Differences;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Digest;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Entries;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.EntryDigest;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Fetch;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Leaf;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Push;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Pushed;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Range;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What a fuzzer says to a replica. Everything goes through the codec, as it would on a link. */
public final class FuzzedReplica {

    public static final List<ReplicaTimer> TIMERS = List.of(
            new ReplicaTimer.AntiEntropy(),
            new ReplicaTimer.Propagate(),
            new ReplicaTimer.SessionTimeout(),
            new ReplicaTimer.Sweep(),
            new ReplicaTimer.Rewrite(),
            new ReplicaTimer.Synchronize());

    private final FuzzedRandom random;
    private final Supplier<ReplicaEntry> entry;

    /**
     * Says what is not even asked for.
     *
     * @param entry the next entry it sends
     */
    public FuzzedReplica(FuzzedRandom random, Supplier<ReplicaEntry> entry) {
        this.random = random;
        this.entry = entry;
    }

    /**
     * A message.
     *
     * @param lastSent what the replica sent last, to be answered in its session mostly; null if nothing
     * @throws io.barrel.p2p.wire.MalformedInputException if no codec would have let it through
     */
    public Optional<ReplicaMessage> message(ReplicaMessage lastSent) {
        ReplicaMessage message = randomMessage(random.nextInt(4) == 0 ? random.nextLong() : lastSent.session());
        return ReplicaCodec.decode(ReplicaCodec.encode(new ReplicaFrame("r", message)))
                .map(ReplicaFrame::message);
    }

    /** The arrival of a {@link #message}, or of {@code lastSent} if the codec refuses that message. */
    public ReplicaInput.Received received(NodeId from, ReplicaMessage lastSent) {
        Optional<ReplicaMessage> decoded =
                DecoderContract.decoded(() -> message(lastSent)).flatMap(message -> message);
        return new ReplicaInput.Received(from, decoded.orElse(lastSent));
    }

    /** What stands for a message before there is one. */
    public static ReplicaMessage none() {
        return new Pushed(0, List.of());
    }

    private ReplicaMessage randomMessage(long session) {
        return switch (random.nextInt(6)) {
            case 0 -> new Compare(session, some(4, () -> new Digest(prefix(), random.small())));
            case 1 -> new Differences(session, 1 + random.nextInt(3), some(4, this::difference));
            case 2 -> new Fetch(session, some(3, () -> new Range(prefix(), some(4, this::held))), key());
            case 3 -> new Entries(session, some(4, entry), some(3, random::small), random.nextInt(4), key());
            case 4 -> new Push(session, some(4, entry));
            default -> new Pushed(session, List.of());
        };
    }

    private Difference difference() {
        return random.nextBoolean()
                ? new Branch(
                        prefix(),
                        Stream.generate(random::small).limit(HashPrefix.FANOUT).toList())
                : new Leaf(prefix(), some(4, this::held));
    }

    private EntryDigest held() {
        ReplicaEntry held = entry.get();
        return new EntryDigest(
                random.nextInt(4) == 0 ? random.nextLong() : held.keyHash(),
                random.nextBoolean() ? held.hash() : random.small(),
                held.version());
    }

    private ByteString key() {
        return random.nextBoolean() ? ByteString.EMPTY : entry.get().key();
    }

    private HashPrefix prefix() {
        int depth = random.nextInt(3) == 0 ? random.nextInt(HashPrefix.MAX_DEPTH + 2) : 0;
        long mask = depth == 0 ? 0 : -1L << (64 - 4 * depth);
        return new HashPrefix(random.nextLong() & mask, depth);
    }

    private <T> List<T> some(int max, Supplier<T> next) {
        List<T> some = new ArrayList<>();
        for (int i = random.nextInt(max + 1); i > 0; i--) {
            some.add(next.get());
        }
        return some;
    }
}

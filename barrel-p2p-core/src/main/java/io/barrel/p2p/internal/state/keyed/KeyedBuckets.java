package io.barrel.p2p.internal.state.keyed;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.BucketEntry;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Execute;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Reply;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Report;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal.Kind;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Buckets by key: the commands of this node, and the buckets of the seats that it owns or has owned. An owner serves a
 * seat until its successor asks, and then hands the buckets over in its report. A command runs at most once.
 */
public final class KeyedBuckets extends KeyedMachine {

    /** Expired buckets are forgotten so many at a time, and at most once in so many milliseconds. */
    private static final int EXPIRED_AT_ONCE = 1_000;

    private static final long EXPIRY_MILLIS = 10;

    /** Takes the outcome of a command, on the loop. */
    public interface Caller {

        /** The command has run. */
        void onResult(byte[] result);

        /** The command has no result, for a cause that is a part of a sentence. */
        void onFailure(String cause);
    }

    private static final class Command {

        final long id;
        final int seat;
        final String key;
        final ByteString command;
        final Caller caller;
        long deadline;

        /** The session in which it was sent; null while it certainly has not run. */
        @Nullable
        Session sentIn;

        Command(long id, String key, ByteString command, Caller caller) {
            this.id = id;
            this.seat = seatOf(key);
            this.key = key;
            this.command = command;
            this.caller = caller;
        }
    }

    private final BucketFunction function;
    private final BucketTable table;
    private final Map<Long, Command> commands = new LinkedHashMap<>();
    private final NavigableSet<Command> byDeadline = new TreeSet<>(
            Comparator.<Command>comparingLong(command -> command.deadline).thenComparingLong(command -> command.id));
    private final List<Set<Command>> unsent =
            Stream.<Set<Command>>generate(LinkedHashSet::new).limit(SEATS).toList();

    /**
     * Creates a machine without buckets.
     *
     * @param run random, and not 0
     * @param maxBytes the budget of the buckets on this node
     */
    public KeyedBuckets(NodeId self, long run, KeyedPorts ports, BucketFunction function, long maxBytes) {
        super(self, run, ports);
        this.function = function;
        this.table = new BucketTable(maxBytes);
    }

    /** How many buckets this node has. Any thread. */
    public int size() {
        return table.size();
    }

    /** How much memory they take. Any thread. */
    public long bytes() {
        return table.bytes();
    }

    /** How much they may take. Any thread. */
    public long maxBytes() {
        return table.maxBytes();
    }

    /** Has the owner of a key run a command, within so many milliseconds. An empty one removes the bucket. */
    public void execute(String key, byte[] bytes, long timeoutMillis, Caller caller) {
        Command command = new Command(nextId(), key, ByteString.copyFrom(bytes), caller);
        command.deadline =
                now + (session(command.seat) == null ? Math.max(timeoutMillis, FIRST_OWNER_MILLIS) : timeoutMillis);
        commands.put(command.id, command);
        byDeadline.add(command);
        submit(command);
    }

    private void submit(Command command) {
        Session session = session(command.seat);
        if (session == null || !session.isOpen) {
            command.sentIn = null;
            unsent.get(command.seat).add(command);
        } else {
            command.sentIn = session;
            send(
                    session.fence.holder(),
                    new Execute(command.seat, session.fence.term(), command.id, command.key, command.command));
        }
    }

    private Caller remove(Command command) {
        commands.remove(command.id);
        byDeadline.remove(command);
        unsent.get(command.seat).remove(command);
        return command.caller;
    }

    @Override
    void onOpened(int seat) {
        List<Command> waiting = List.copyOf(unsent.get(seat));
        unsent.get(seat).clear();
        waiting.forEach(this::submit);
    }

    @Override
    void handle(NodeId from, KeyedMessage message) {
        if (message instanceof Execute execute) {
            send(
                    from,
                    serves(execute)
                            ? run(execute)
                            : new Signal(Kind.MOVED, execute.seat(), execute.term(), execute.id()));
        } else if (message instanceof Reply reply) {
            onReply(reply);
        } else if (message instanceof Signal signal && signal.kind() == Kind.MOVED) {
            Command command = commands.get(signal.value());
            if (command != null && command.sentIn != null) {
                command.sentIn.isOpen = false;
                submit(command);
            }
        }
    }

    private void onReply(Reply reply) {
        Command command = commands.get(reply.id());
        String failure = reply.failure();
        if (command != null && failure == null) {
            remove(command).onResult(reply.result().toByteArray());
        } else if (command != null && failure != null) {
            remove(command).onFailure(failure);
        }
    }

    private Reply run(Execute execute) {
        if (execute.command().isEmpty()) {
            table.remove(execute.seat(), execute.key());
            return reply(execute, ByteString.EMPTY, null);
        }
        ByteString before = table.get(execute.seat(), execute.key(), now);
        BucketFunction.Effect effect;
        try {
            effect = function.apply(
                    before == null ? null : before.toByteArray(),
                    execute.command().toByteArray(),
                    ports.wallMillis());
        } catch (RuntimeException e) {
            return reply(execute, ByteString.EMPTY, "the command failed on " + self + ": " + e);
        }
        ByteBuffer after = effect.state();
        boolean isKept = after == null
                || table.put(
                        execute.seat(),
                        new BucketEntry(
                                execute.key(),
                                ByteString.copyFrom(after),
                                effect.fullInMillis(),
                                effect.expiresInMillis()),
                        now);
        return isKept
                ? reply(execute, ByteString.copyFrom(effect.result()), null)
                : reply(
                        execute,
                        ByteString.EMPTY,
                        "the " + (table.maxBytes() >> 20) + " MiB for buckets on " + self
                                + " are used by buckets that are not full. Raise the heap or barrel.p2p.bucket4j.heap-percent");
    }

    private static Reply reply(Execute execute, ByteString result, @Nullable String failure) {
        return new Reply(execute.seat(), execute.term(), execute.id(), result, failure);
    }

    @Override
    Report report(int seat, Fence owner, long floor) {
        boolean moves = !owner.holder().equals(self);
        List<BucketEntry> buckets = moves ? table.take(seat, now) : List.of();
        return new Report(seat, owner.term(), floor, List.of(), buckets, moves && table.has(seat));
    }

    @Override
    void onReport(NodeId from, Report report) {
        report.buckets().forEach(bucket -> table.adopt(report.seat(), bucket, now));
    }

    /** An owner that has stopped has answered all commands that it has run. */
    @Override
    void onDropped(NodeId node, KeyedPeers.End end) {
        for (Command command : List.copyOf(commands.values())) {
            if (command.sentIn == null || !command.sentIn.fence.holder().equals(node)) {
                continue;
            }
            if (end == KeyedPeers.End.STOPPED) {
                submit(command);
            } else {
                remove(command).onFailure("its owner " + node + " has failed, and may have run the command");
            }
        }
    }

    @Override
    long advance() {
        while (!byDeadline.isEmpty() && byDeadline.first().deadline <= now) {
            Command command = byDeadline.first();
            remove(command)
                    .onFailure(describeOwner(command.seat)
                            + (command.sentIn == null ? ". The command has not run" : ". The command may have run"));
        }
        long expiry = Math.max(table.expire(EXPIRED_AT_ONCE, now), now + EXPIRY_MILLIS);
        return byDeadline.isEmpty() ? expiry : Math.min(expiry, byDeadline.first().deadline);
    }

    @Override
    boolean hasState() {
        return table.size() > 0;
    }
}

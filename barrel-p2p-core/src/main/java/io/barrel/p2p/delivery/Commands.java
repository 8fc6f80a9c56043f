package io.barrel.p2p.delivery;

import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Queues the application's commands for replicated state, applies them in batches and completes their futures. On the
 * loop, except {@link #tell} and {@link #fullness}.
 */
public final class Commands {

    /** How many commands may be in flight. */
    static final int MOST = 65_536;

    /** Maximum batch size, after which the loop does other work. */
    static final int TURN = 16;

    /** Minimum batch size: each batch is one broadcast. */
    private static final int FEWEST = 4;

    /** If a batch takes longer, as before JIT compilation, the next is half as large. In microseconds. */
    private static final long LONGEST_MICROS = 1_000;

    private final NodeId self;
    private final Requests requests;
    private final Consumer<NodeInput> machine;
    private final Limit limit;
    private final Limit own = new Limit("changes of jobs and claims", MOST);
    private final IdentityHashMap<Command, Request<Answer>> waiting = new IdentityHashMap<>();
    private final Loop loop;

    /** Commands deferred because too many arrived at once. */
    private final Deque<Held> held = new ArrayDeque<>();

    /** How many were applied individually since the last loop iteration in which none arrived. */
    private int taken;

    /** Whether a command has arrived in this loop iteration. */
    private boolean came;

    /** Size of the next batch of deferred commands. */
    private int portion = TURN;

    private record Held(Command command, Request<Answer> request) {}

    /**
     * Creates an instance with no commands.
     *
     * @param machine takes inputs, on the loop
     * @param memory for their payloads
     */
    public Commands(NodeId self, Loop loop, Requests requests, Consumer<NodeInput> machine, Memory memory) {
        this.self = self;
        this.loop = loop;
        this.requests = requests;
        this.machine = machine;
        this.limit = new Limit("changes", MOST, memory.changes(), memory.sent());
    }

    /** Utilization of the in-flight limits, from 0 to 1. Any thread. */
    public double fullness() {
        return Math.max(limit.fullness(), own.fullness());
    }

    /** Submits a command to its replicated state. Any thread; the future always completes. */
    public CompletableFuture<Answer> tell(Command command) {
        return requests.submit(
                command.mustBeTaken() ? own : limit,
                command.size() == 0 ? 0 : Memory.OBJECTS + command.size(),
                Request.Task.of(
                        request -> begin(command, request),
                        full -> new IllegalStateException(
                                self + " cannot take a change: " + full + ", try again later"),
                        () -> new IllegalStateException(self + " stopped")));
    }

    private void begin(Command command, Request<Answer> request) {
        came = true;
        if (taken == 0) {
            loop.schedule(this::nextTurn, 0);
        }
        if (taken < TURN) {
            taken++;
            waiting.put(command, request);
            machine.accept(new NodeInput.Told(command));
        } else {
            held.add(new Held(command, request));
        }
    }

    /**
     * While commands keep arriving they are deferred. That is cheap, so other tasks in the same queue are not delayed.
     */
    private void nextTurn() {
        if (!came && held.isEmpty()) {
            taken = 0;
            return;
        }
        came = false;
        loop.schedule(this::nextTurn, 0);
        if (!held.isEmpty()) {
            long begun = loop.nowMicros();
            proceed();
            boolean slow = loop.nowMicros() - begun > LONGEST_MICROS;
            portion = slow ? Math.max(FEWEST, portion / 2) : Math.min(TURN, portion + 1);
        }
    }

    /** Applies a batch of deferred commands, so that the other nodes get them in one broadcast. */
    private void proceed() {
        List<Command> next = new ArrayList<>();
        while (next.size() < portion && !held.isEmpty()) {
            Held first = held.remove();
            waiting.put(first.command(), first.request());
            next.add(first.command());
        }
        machine.accept(new NodeInput.Told(next));
    }

    /** Applies all deferred commands, because the node leaves. */
    public void finish() {
        while (!held.isEmpty()) {
            proceed();
        }
    }

    /** The replicated state has returned the result of a command. */
    public void answered(PartOutput.Answered answered) {
        Request<Answer> request = waiting.remove(answered.command());
        if (request != null) {
            request.complete(answered.answer());
        }
    }
}

package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.ClaimPort;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.ReplicatedPart;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A stub node that gives the same response to each command. */
final class AnsweringNode implements ClaimPort {

    static final long WALL_MILLIS = 1_800_000_000_000L;

    final List<Command> commands = new ArrayList<>();
    private final Answer answer;

    AnsweringNode(Answer answer) {
        this.answer = answer;
    }

    @Override
    public CompletableFuture<Answer> tell(Command command) {
        commands.add(command);
        return CompletableFuture.completedFuture(answer);
    }

    @Override
    public <P extends ReplicatedPart> P part(String name, Class<P> type) {
        throw new IllegalArgumentException("this node has no part " + name);
    }

    @Override
    public Runnable schedule(long delayMillis, Runnable task) {
        throw new UnsupportedOperationException("the clients of jobs and reminders set no timers");
    }

    @Override
    public long now() {
        return 0;
    }

    @Override
    public long wallMillis() {
        return WALL_MILLIS;
    }
}

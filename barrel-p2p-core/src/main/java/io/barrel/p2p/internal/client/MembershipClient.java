package io.barrel.p2p.internal.client;

import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.membership.Views;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The overlay of a node, while it runs and while it is stopped. Any thread. */
public final class MembershipClient implements Membership {

    private final Supplier<Optional<? extends MembershipPort>> running;
    private final Views none;
    private final int defaultPort;
    private final NotRunning notRunning;

    /**
     * The overlay of the node that currently runs.
     *
     * @param running the running node; empty while none runs
     * @param defaultPort as for {@link ContactSpec#parse}
     */
    public MembershipClient(
            Supplier<Optional<? extends MembershipPort>> running,
            HyParViewConfig config,
            int defaultPort,
            NotRunning notRunning) {
        this.running = running;
        this.none = new Views(List.of(), List.of(), config.activeSize(), config.passiveSize());
        this.defaultPort = defaultPort;
        this.notRunning = notRunning;
    }

    @Override
    public Views views() {
        return running.get().map(MembershipPort::views).orElse(none);
    }

    @Override
    public CompletionStage<Views> join(String contact) {
        running.get().ifPresent(MembershipPort::expectJoinAtNextStart);
        return joinOnce(contact);
    }

    /** As {@link #join}, for an operator, whose call the next start does not expect again. */
    public CompletionStage<Views> joinOnce(String contact) {
        ContactSpec to = ContactSpec.parse(contact, defaultPort);
        return running.get()
                .map(node -> node.join(to))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new IllegalStateException(notRunning.warnAndMessage("join " + contact))));
    }

    @Override
    public CompletionStage<Views> leave() {
        return running.get().map(MembershipPort::leave).orElseGet(() -> CompletableFuture.completedFuture(none));
    }
}

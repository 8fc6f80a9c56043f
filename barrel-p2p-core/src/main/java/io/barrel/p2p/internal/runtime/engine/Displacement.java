package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this process out of the cluster while a later start of the same node is a member
 * (docs/contributing/protocol.md, Two processes of one node). It ends all links, and dials only the member that has
 * refused it, until that member admits it. It is confined to the loop, except for the volatile flag behind
 * {@link #isConfirmed}.
 */
final class Displacement {

    private static final long ROUND_MILLIS = 1_000;

    /** After so many rounds without a refusal, the member may be gone, and any other one may decide. */
    private static final int SILENT_ROUNDS = 5;

    /** Far more rounds than failure detection needs to find a killed process, or this node to find another member. */
    private static final int MAX_ROUNDS = 30;

    private static final DialFailure BARRED = new DialFailure(
            DialFailure.Kind.AUTHENTICATION, AuthFailure.STALE_INCARNATION, CommandResult.DISPLACED.detail());

    private final NodeContext context;
    private final NodeDriver driver;
    private final LocalIncarnation incarnation;

    /** The dial of the member that has refused this process; null unless this process stays out. */
    private @Nullable DialRequest question;

    private Loop.Cancellable nextRound = () -> {};

    /** Rounds are counted instead of time, so that a pause of this process ends no wait. */
    private int round;

    private int refusedInRound;
    private volatile boolean confirmed;

    Displacement(NodeContext context, NodeDriver driver, LocalIncarnation incarnation) {
        this.context = context;
        this.driver = driver;
        this.incarnation = incarnation;
    }

    /** Whether this process knows that it is displaced. Any thread. */
    boolean isConfirmed() {
        return confirmed;
    }

    /** Why there must be no link to a node, or to one of unknown name; empty if there may be one. */
    Optional<DialFailure> check(@Nullable NodeId node) {
        return question == null || round - refusedInRound > SILENT_ROUNDS || Objects.equals(node, question.expected())
                ? Optional.empty()
                : Optional.of(BARRED);
    }

    /**
     * A member has refused a dial, or closed its link if {@code dial} is null, because it knows a later incarnation.
     */
    void onRefused(Peer member, @Nullable DialRequest dial) {
        DialRequest asked = question;
        if (check(member.node()).isPresent()) {
            // That dial began before this process stepped aside.
            return;
        }
        if (asked == null || !member.node().equals(asked.expected())) {
            question = new DialRequest(member.address(), member.node(), 0, false, LinkTable.DIAL_TIMEOUT_MILLIS);
        }
        round = asked == null ? 0 : round;
        refusedInRound = round;
        if (asked == null) {
            driver.links().evictAll();
            driver.feed(new NodeInput.StepAside(incarnation.presentOwn()));
            ask();
        } else if (!confirmed && dial == asked && (driver.joinStatus() == JoinStatus.ACCEPTED || round >= MAX_ROUNDS)) {
            // A starting node gets more time, because the later incarnation may be its killed predecessor.
            confirmed = true;
            driver.feed(new NodeInput.Displaced(true));
        }
    }

    private void ask() {
        if (++round - refusedInRound > MAX_ROUNDS) {
            // As in a network partition, the node goes on alone.
            end(new NodeInput.SeekContact());
        } else {
            nextRound = context.loop.schedule(this::ask, ROUND_MILLIS);
            driver.dial(Objects.requireNonNull(question));
        }
    }

    /** A member has admitted this process. */
    void onLinked(Peer member) {
        if (question != null) {
            end(new NodeInput.OfMembership(new MembershipInput.ContactReached(member)));
        }
    }

    private void end(NodeInput rejoin) {
        question = null;
        confirmed = false;
        nextRound.cancel();
        incarnation.presentCurrent();
        driver.feed(new NodeInput.Displaced(false));
        driver.feed(rejoin);
        driver.renewLinks();
    }
}

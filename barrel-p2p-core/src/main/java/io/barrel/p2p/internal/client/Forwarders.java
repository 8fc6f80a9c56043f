package io.barrel.p2p.internal.client;

import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks members to forward the broadcasts or evictions of a node that has left the cluster.
 *
 * <p>Any thread may call it; its monitor guards the cached ranking of the members.
 */
public final class Forwarders {

    /** How many members are asked at once: some may have stopped since this node left. */
    private static final int ASKED = 3;

    /** In a rolling update, the newest are those that stay. */
    private static final Comparator<Member> PREFERENCE =
            Comparator.comparing(Member::status).thenComparing(Member::incarnation, Comparator.reverseOrder());

    private final Roster roster;
    private final FailureReporter failures;
    private final FailureReporter.Kind kind;
    private List<Member> known = List.of();
    private List<NodeId> ranked = List.of();

    /** Creates an instance that reports losses as that kind. */
    public Forwarders(Roster roster, FailureReporter failures, FailureReporter.Kind kind) {
        this.roster = roster;
        this.failures = failures;
        this.kind = kind;
    }

    /**
     * Reports a loss for that topic or cache if no member agrees although some may run.
     *
     * @param request asks one member; false if that has left too
     * @return completes when one has agreed or all requests have ended, and never fails
     */
    @SuppressWarnings("FutureReturnValueIgnored") // failures are reported here
    public CompletableFuture<Void> ask(NodeId self, String name, Function<NodeId, CompletionStage<Boolean>> request) {
        List<NodeId> members = ranked(self);
        CompletableFuture<Void> done = new NodeFuture<>();
        CompletableFuture<?>[] replies = members.stream()
                .limit(ASKED)
                .map(member -> request.apply(member).toCompletableFuture().handle((agreed, failure) -> {
                    if (failure != null && !isKnownToHaveLeft(member)) {
                        throw failure instanceof CompletionException wrapped
                                ? wrapped
                                : new CompletionException(failure);
                    }
                    return failure == null && agreed && done.complete(null);
                }))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(replies).whenComplete((all, failure) -> {
            if (!done.isDone() && (failure != null || members.size() > ASKED)) {
                String what = kind == FailureReporter.Kind.EVICTION ? "evictions" : "broadcasts";
                failures.dropped(
                        kind,
                        name,
                        "This node has left the cluster, and other nodes may miss its last " + what + ": "
                                + reason(failure),
                        "Finish large bursts before the shutdown begins, and keep another node running.");
            }
            done.complete(null);
        });
        return done;
    }

    private synchronized List<NodeId> ranked(NodeId self) {
        List<Member> members = roster.members();
        if (!members.equals(known)) {
            known = members;
            ranked = members.stream()
                    .filter(member ->
                            member.status().isPresent() && !member.node().equals(self))
                    .sorted(PREFERENCE)
                    .map(Member::node)
                    .toList();
        }
        return ranked;
    }

    private boolean isKnownToHaveLeft(NodeId member) {
        return roster.member(member).map(Member::status).orElse(null) == MemberStatus.LEFT;
    }

    private static String reason(@Nullable Throwable failure) {
        return failure == null
                ? "the members that it asked have left too"
                : "no member has confirmed them (" + failure.getCause() + ")";
    }
}

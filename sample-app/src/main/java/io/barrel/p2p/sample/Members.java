package io.barrel.p2p.sample;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The members of the cluster.
 *
 * @param members by status, then by name; {@value #MOST} of them
 * @param total how many there are
 * @param suspicions the last {@value #MOST_SUSPICIONS}, newest first
 */
record Members(List<Member> members, int total, List<Suspicion> suspicions) {

    static final int MOST = 500;
    static final int MOST_SUSPICIONS = 50;

    /** Keys in the metadata of a node: see {@code application.yaml}. */
    private static final String HTTP_PORT = "http-port";

    private static final String PROCESS = "process";

    static Members of(Roster roster) {
        List<io.barrel.p2p.roster.Member> all = roster.members();
        return new Members(
                all.stream()
                        .sorted(Comparator.comparing(io.barrel.p2p.roster.Member::status)
                                .thenComparing(member -> member.node().value()))
                        .limit(MOST)
                        .map(Member::of)
                        .toList(),
                all.size(),
                roster.suspicions().stream()
                        .limit(MOST_SUSPICIONS)
                        .map(Suspicion::of)
                        .toList());
    }

    /**
     * A member. Accuser and reason are only set if it is suspect or dead. If its metadata has them, its page is at the
     * HTTP port, and the process has the number by which it can be killed.
     */
    record Member(
            String node,
            String address,
            String status,
            Instant since,
            @Nullable String accuser,
            @Nullable String reason,
            @Nullable String httpPort,
            @Nullable String process) {

        private static Member of(io.barrel.p2p.roster.Member member) {
            return new Member(
                    member.node().value(),
                    member.address().toString(),
                    member.status().word(),
                    member.since(),
                    Optional.ofNullable(member.accuser()).map(NodeId::value).orElse(null),
                    Optional.ofNullable(member.reason())
                            .map(SuspicionReason::word)
                            .orElse(null),
                    member.metadata().get(HTTP_PORT),
                    member.metadata().get(PROCESS));
        }
    }

    /** A suspicion and its outcome. It has no end while it is open. */
    record Suspicion(
            String node,
            String accuser,
            String reason,
            Instant since,
            String outcome,
            @Nullable Instant ended) {

        private static Suspicion of(io.barrel.p2p.roster.Suspicion suspicion) {
            return new Suspicion(
                    suspicion.node().value(),
                    suspicion.accuser().value(),
                    suspicion.reason().word(),
                    suspicion.since(),
                    suspicion.outcome().name().toLowerCase(Locale.ROOT),
                    suspicion.ended());
        }
    }
}

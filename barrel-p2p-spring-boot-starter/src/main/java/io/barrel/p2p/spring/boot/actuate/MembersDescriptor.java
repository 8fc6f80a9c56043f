package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.internal.endpoint.ConsoleAddresses;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The members of the cluster, as this node knows them.
 *
 * @param members the {@value #LIMIT} whose status changed last, newest change first
 * @param total how many there are
 * @param suspicions the last suspicions and their outcomes, newest first
 */
record MembersDescriptor(List<Member> members, int total, List<Suspicion> suspicions) implements OperationResponseBody {

    private static final int LIMIT = 1000;

    static MembersDescriptor of(Roster roster, ServiceRegistry registry, ConsoleAddresses consoles) {
        Map<NodeId, Map<String, String>> web = ConsoleAddresses.webEndpoints(registry);
        List<io.barrel.p2p.roster.Member> members = roster.members();
        return new MembersDescriptor(
                members.stream()
                        .sorted(Comparator.comparing(io.barrel.p2p.roster.Member::since)
                                .reversed())
                        .limit(LIMIT)
                        .map(member -> Member.of(member, consoles.of(member, web.get(member.node()))))
                        .toList(),
                members.size(),
                roster.suspicions().stream().map(Suspicion::of).toList());
    }

    private static @Nullable String text(@Nullable NodeId accuser) {
        return accuser == null ? null : accuser.value();
    }

    /**
     * A member.
     *
     * @param node its name
     * @param incarnation grows with every start; as text, because JavaScript would round the number
     * @param status {@code alive}, {@code suspect}, {@code dead} or {@code left}
     * @param address where it is dialled
     * @param metadata its metadata
     * @param since when the status was set, by the clock of the node that set it
     * @param accuser the node that could not reach it; null while it is alive or if it left
     * @param reason how that was noticed; null while it is alive or if it left
     * @param console the address of its console; null if it did not publish one, or is dead or left
     * @param version version of this library that it runs, such as {@code 0.2.0}; null if it is not known
     */
    public record Member(
            String node,
            String incarnation,
            String status,
            String address,
            Map<String, String> metadata,
            Instant since,
            @Nullable String accuser,
            @Nullable String reason,
            @Nullable String console,
            @Nullable String version) {

        private static Member of(io.barrel.p2p.roster.Member member, @Nullable String console) {
            return new Member(
                    member.node().value(),
                    Long.toString(member.incarnation()),
                    member.status().word(),
                    member.address().toString(),
                    new TreeMap<>(member.metadata()),
                    member.since(),
                    text(member.accuser()),
                    Optional.ofNullable(member.reason())
                            .map(SuspicionReason::word)
                            .orElse(null),
                    console,
                    member.version());
        }
    }

    /**
     * A suspicion and its outcome.
     *
     * @param node the suspected member
     * @param incarnation its incarnation, as text
     * @param accuser the first node that could not reach it
     * @param reason how that was noticed
     * @param since when this node learnt of it
     * @param outcome {@code open}, {@code refuted}, {@code confirmed} or {@code overtaken}
     * @param ended when; null while it is open
     */
    public record Suspicion(
            String node,
            String incarnation,
            String accuser,
            String reason,
            Instant since,
            String outcome,
            @Nullable Instant ended) {

        private static Suspicion of(io.barrel.p2p.roster.Suspicion suspicion) {
            return new Suspicion(
                    suspicion.node().value(),
                    Long.toString(suspicion.incarnation()),
                    suspicion.accuser().value(),
                    suspicion.reason().word(),
                    suspicion.since(),
                    NodeDescriptor.lowerCaseName(suspicion.outcome()),
                    suspicion.ended());
        }
    }
}

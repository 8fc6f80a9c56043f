package io.barrel.p2p.internal.client.leader;

import static io.barrel.p2p.internal.state.claim.LeaderEvents.NAMES;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.lease.Leases;
import io.barrel.p2p.internal.state.claim.ClaimOptions;
import io.barrel.p2p.internal.state.claim.ClaimOptions.Placement;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.internal.state.claim.LeaderEvents;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Election;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.Leader;
import io.barrel.p2p.leader.LeaderElection;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link LeaderElection}. Candidacies last across restarts of the node.
 *
 * <p>Any thread may call it. The concurrent map of campaigns is read without a lock, and is its own lock while a
 * candidacy begins or closes.
 */
public final class LeaderElectionClient implements LeaderElection, Capability {

    private final Claims claims;
    private final Leases leases;
    private final Map<String, Campaign> campaigns = new ConcurrentHashMap<>();

    /** Creates a client that takes part in no election yet. */
    public LeaderElectionClient(Claims claims, Leases leases) {
        this.claims = claims;
        this.leases = leases;
    }

    @Override
    public Candidacy campaign(String election, CandidacyOptions options) {
        return campaign(
                election,
                options,
                options.guarantee() == Guarantee.EXCLUSIVE || leases.config().always());
    }

    /** Takes part with or without a lease, whatever the configuration says. Locks have their own leases. */
    public Candidacy campaign(String election, CandidacyOptions options, boolean exclusive) {
        String group = NAMES.group(election);
        leases.config().require("guarantee", options.guarantee());
        synchronized (campaigns) {
            Campaign campaign = campaigns.get(election);
            if (campaign == null) {
                campaign = new Campaign(election, group, options, exclusive, claims, leases, this::onCandidacyClosed);
                campaigns.put(election, campaign);
                claims.join(group, options(options, exclusive), options.fit(), campaign);
            } else if (!campaign.options().equals(options)) {
                throw new IllegalArgumentException(
                        "This node already takes part in the election " + election + " with other options");
            }
            return campaign.addCandidacy();
        }
    }

    private static ClaimOptions options(CandidacyOptions options, boolean exclusive) {
        return new ClaimOptions(
                1,
                Placement.FIRST,
                false,
                options.priority(),
                options.preempt(),
                options.minimumCandidates(),
                0,
                exclusive);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // quitting does not fail
    private void onCandidacyClosed(Campaign campaign) {
        synchronized (campaigns) {
            if (!campaign.hasCandidates() && campaigns.remove(campaign.election(), campaign)) {
                claims.quit(campaign.group());
                campaign.withdraw();
            }
        }
    }

    @Override
    public CompletionStage<Void> resign(String election, Duration abstain) {
        Campaign campaign = campaigns.get(election);
        if (campaign == null) {
            throw new IllegalStateException("This node does not take part in the election " + LogSafeText.of(election));
        }
        return campaign.resign(abstain);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (Leading leading : Leading.values()) {
            Gauge.builder("barrel.p2p.leader.elections", this, client -> client.count(leading))
                    .description("Elections, by who leads them")
                    .tag("leader", leading.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }

    private enum Leading {
        HERE,
        ELSEWHERE,
        NOBODY
    }

    private long count(Leading leading) {
        return elections().stream()
                .filter(election -> leading
                        == (isLeader(election.name())
                                ? Leading.HERE
                                : election.leader().isPresent() || isLedByNonMember(election.name())
                                        ? Leading.ELSEWHERE
                                        : Leading.NOBODY))
                .count();
    }

    @Override
    public void onStarted() {
        allCampaigns().forEach(Campaign::started);
    }

    /** Includes one that is being created, and may have read whether the node runs before that changed. */
    private List<Campaign> allCampaigns() {
        synchronized (campaigns) {
            return List.copyOf(campaigns.values());
        }
    }

    @Override
    public CompletableFuture<Void> onLeaving() {
        campaigns.values().stream()
                .filter(Campaign::isExclusive)
                .forEach(campaign -> campaign.stepDown(LossReason.STOPPED));
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onStopped() {
        allCampaigns().forEach(campaign -> campaign.end(LossReason.STOPPED));
    }

    /**
     * Hands all leaderships to other nodes, because this node is about to stop. Its candidacies are kept for the next
     * start.
     */
    public CompletableFuture<Void> retire() {
        return CompletableFuture.allOf(campaigns.values().stream()
                .map(campaign -> claims.pause(campaign.group()))
                .toArray(CompletableFuture[]::new));
    }

    @Override
    public Optional<Leader> leader(String election) {
        return Optional.ofNullable(leader(election, claims.group(NAMES.group(election))));
    }

    /** Has this node lead at once if it is the only candidate. The caller knows that no other is about to campaign. */
    public void unopposed(String election) {
        claims.unopposed(NAMES.group(election));
    }

    /** The leader and the candidates of an election, as this node knows them. */
    public GroupView group(String election) {
        return claims.group(NAMES.group(election));
    }

    private @Nullable Leader leader(String election, GroupView group) {
        Fence holder = group.holder(0);
        Campaign campaign = campaigns.get(election);
        return holder == null || (campaign != null && campaign.isExpired(holder)) ? null : new Leader(election, holder);
    }

    @Override
    public boolean isLeader(String election) {
        Campaign campaign = campaigns.get(election);
        return campaign != null && campaign.isLeader();
    }

    private boolean isLedByNonMember(String election) {
        Campaign campaign = campaigns.get(election);
        return campaign != null && campaign.isLedByNonMember();
    }

    /** All nodes have left the election of a lock, so it needs no leader. */
    private static boolean isUnusedLock(String election, GroupView view) {
        return election.startsWith(LeaderEvents.LOCK_PREFIX) && view.isHandedOverByAll();
    }

    @Override
    public List<Election> elections() {
        return claims.groups().stream()
                .filter(NAMES::matches)
                .map(group -> {
                    String name = NAMES.name(group);
                    GroupView view = claims.group(group);
                    return new Election(
                            name,
                            Optional.ofNullable(leader(name, view)),
                            view.participants().stream().map(Participant::node).toList(),
                            isLedByNonMember(name) || isUnusedLock(name, view) ? Duration.ZERO : claims.vacancy(view));
                })
                .toList();
    }

    @Override
    public void registerChecks(Problems problems) {
        problems.check(() -> campaigns.values().stream().flatMap(campaign -> campaign.problem().stream()));
        problems.check(
                () -> elections().stream()
                        .filter(election -> election.vacancy().compareTo(Problem.GRACE_PERIOD) >= 0)
                        .map(
                                election -> ProblemCode.ELECTION_WITHOUT_LEADER.error(
                                        election.name(),
                                        "This election has no leader. It has "
                                                + Problem.count(
                                                        election.candidates().size(), "candidate") + ".",
                                        "Check whether there are fewer candidates than its minimumCandidates, whether they are unfit"
                                                + " or have resigned, and whether an exclusive election can acquire its lease. A node that has just started waits for up to barrel.p2p.claim.arrival-timeout, and one with the problem wrong_clock, database_unverified, lease_unavailable or node_isolated until that has ended.")));
    }
}

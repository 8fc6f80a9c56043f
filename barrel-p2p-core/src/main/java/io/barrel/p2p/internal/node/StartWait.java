package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.base.text.LogSafeText;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * Why a starting node waits.
 *
 * @param whom the names or addresses of those that it waits for
 */
public record StartWait(Reason reason, String whom) {

    private static final int MAX_LISTED = 8;

    private static final String FORCE = "start one node with barrel.p2p.force-start=true";

    /** The rows of the {@link StartRule}, each with its cause and its fix. */
    public enum Reason {
        READY_POD(
                "The pods at %s are ready, and this node has not got their data.",
                "Let it join them (UDP, cookie), or undo the rollout."),
        NOT_LISTED(
                "DNS does not list this node among its peers, so it cannot tell whether another pod is ready.",
                "Repair DNS, or correct barrel.p2p.discovery.dns.names or barrel.p2p.advertise-address."),
        REFUSED(
                "Seed nodes that may have newer data refuse this node, or answer under another name: %s.",
                "Correct that cause, or undo the rollout. To give up their data, " + FORCE + "."),
        OUTDATED(
                "This node waits for the former members %s, which may have newer data. Its own is older than"
                        + " barrel.p2p.replica.tombstone-retention, so no timeout applies.",
                "Start the node that stopped last. If it is gone for good, " + FORCE + "."),
        MEMBERS(
                "This node waits for the former members %s, which may have newer data.",
                "Start them. If they are gone for good, wait for barrel.p2p.health.bootstrap-timeout, or " + FORCE
                        + "."),
        FAILED_DIALS(
                "Authentication fails with %s, which dial this node and may have newer data.",
                "Give all nodes the same cookie and cluster name. If those nodes do not belong here, wait for"
                        + " barrel.p2p.health.bootstrap-timeout, or " + FORCE + "."),
        SILENT_SEEDS(
                "This node waits for the seed nodes at %s, which do not answer and may have newer data.",
                "Start them, and let UDP pass. If they are gone for good, wait for"
                        + " barrel.p2p.health.bootstrap-timeout, or " + FORCE + "."),
        SEARCHING("This node is looking for its cluster.", "That ends within 30 s.");

        private final String cause;
        private final String fix;

        Reason(String cause, String fix) {
            this.cause = cause;
            this.fix = fix;
        }

        /** Whether the wait shows a fault, and no timeout ends it. */
        public boolean needsOperator() {
            return this == REFUSED || this == OUTDATED;
        }

        /** Whether only a node with maps, reminders or jobs has cause to wait. */
        public boolean concernsData() {
            return this == MEMBERS || this == OUTDATED;
        }

        /** Whether the bootstrap timeout begins again when this wait ends. */
        boolean stopsTimeout() {
            return this == READY_POD || this == NOT_LISTED || this == REFUSED;
        }
    }

    static StartWait of(Reason reason, Collection<?> whom) {
        String listed =
                whom.stream().map(String::valueOf).sorted().limit(MAX_LISTED).collect(Collectors.joining(", "));
        int more = whom.size() - MAX_LISTED;
        return new StartWait(reason, LogSafeText.of(listed, 2_000) + (more > 0 ? " and " + more + " more" : ""));
    }

    /** Whom the node waits for and why, in sentences. */
    public String cause() {
        return reason.cause.replace("%s", whom);
    }

    /** What ends the wait, in sentences. */
    public String fix() {
        return reason.fix;
    }

    @Override
    public String toString() {
        return cause() + " " + fix();
    }
}

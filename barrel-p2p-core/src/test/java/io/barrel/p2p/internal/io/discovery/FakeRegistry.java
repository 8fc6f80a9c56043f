package io.barrel.p2p.internal.io.discovery;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.base.framing.NodeRegistration;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A registry whose table the test writes, and which records what its node does. */
public final class FakeRegistry implements NodeRegistry {

    public static final long STARTED_AT = 1_800_000_000_000_000L;
    public static final long STORE_ID = 7;

    public final Map<NodeId, Row> table = new HashMap<>();
    public final List<Update> updates = new ArrayList<>();
    public final Set<Cause> everFound = new HashSet<>();
    public List<Finding> findings = List.of();
    public boolean hasOwnCookie;
    public long now;
    public boolean down;
    public boolean lags;
    private final List<Contact> contacts;
    private final Map<NodeId, Row> rows = new HashMap<>();

    public FakeRegistry(List<Contact> contacts) {
        this.contacts = contacts;
    }

    @Override
    public String name() {
        return "registry";
    }

    @Override
    public String location() {
        return "the registry";
    }

    @Override
    public List<Contact> contacts() {
        return contacts;
    }

    @Override
    public Map<NodeId, Row> rows() {
        return rows;
    }

    @Override
    public NodeRegistration registration(NodeId peer) {
        Row row = rows.get(peer);
        return new NodeRegistration(STORE_ID, STARTED_AT, true, false, row == null ? 0 : row.startedAt());
    }

    @Override
    public boolean refresh(Update update) throws IOException {
        if (down) {
            throw new IOException("it is down");
        }
        updates.add(update);
        rows.clear();
        table.forEach((node, row) ->
                rows.put(node, new Row(node, row.address(), row.startedAt(), row.renewedAt(), now - row.renewedAt())));
        return !lags && update != Update.NONE && update != Update.SUSPEND;
    }

    @Override
    public boolean hasOwnCookie() {
        return hasOwnCookie;
    }

    @Override
    public void report(List<Finding> findings) {
        this.findings = findings;
        findings.forEach(finding -> everFound.add(finding.cause()));
    }

    @Override
    public void setStatus(JoinStatus status) {
        // Nothing else writes to this registry.
    }
}

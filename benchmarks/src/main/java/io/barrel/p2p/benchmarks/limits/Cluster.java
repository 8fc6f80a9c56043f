package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.benchmarks.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The processes of one kind and size. Closing kills those that are left, and deletes their data. */
final class Cluster implements AutoCloseable {

    private final List<NodeProcess> members = new CopyOnWriteArrayList<>();
    private final Set<String> suspected = ConcurrentHashMap.newKeySet();
    private final Kind kind;
    private final int size;
    private final Ledger ledger;
    private final LimitSettings settings;
    private final WorkDirectory work;

    private int started;

    Cluster(Kind kind, int size, Ledger ledger, LimitSettings settings) throws IOException {
        this.kind = kind;
        this.size = size;
        this.ledger = ledger;
        this.settings = settings;
        this.work = WorkDirectory.create();
    }

    /** The nodes that should run, the oldest first. */
    List<NodeProcess> members() {
        return List.copyOf(members);
    }

    /** Starts processes whose contacts are the present members, and does not wait for them. */
    void add(int count) throws IOException, Miss, InterruptedException {
        List<String> contacts = new ArrayList<>();
        for (NodeProcess member : members) {
            contacts.add(member.contact());
        }
        Path logs = Files.createDirectories(settings.output().resolveSibling("limits"));
        for (int i = 0; i < count; i++) {
            started++;
            String name = "node" + started + "@bench";
            List<String> arguments = new ArrayList<>(List.of(
                    kind.name(), Integer.toString(size), name, work.path().toString()));
            arguments.addAll(contacts);
            NodeProcess node =
                    new NodeProcess(name, arguments, logs.resolve(kind + "-" + size + "-" + name + ".log"), settings);
            members.add(node);
            node.listen(ledger, this::onSuspected);
        }
    }

    /** Shuts a member down gracefully, and returns what it has used since it was last asked. */
    Usage leave(NodeProcess member) throws Miss, InterruptedException {
        try {
            return member.leave();
        } finally {
            kill(member);
        }
    }

    void kill(NodeProcess member) {
        members.remove(member);
        member.kill();
    }

    private void onSuspected(String name) {
        if (members.stream().anyMatch(member -> member.name().equals(name))) {
            suspected.add(name);
        }
    }

    /** How many members were suspected since the last call. */
    int takeSuspected() {
        List<String> names = List.copyOf(suspected);
        names.forEach(suspected::remove);
        return names.size();
    }

    @Override
    public void close() throws IOException {
        members().forEach(this::kill);
        work.close();
    }
}

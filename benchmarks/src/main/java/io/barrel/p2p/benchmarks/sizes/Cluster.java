package io.barrel.p2p.benchmarks.sizes;

import io.barrel.p2p.benchmarks.CommandClient;
import io.barrel.p2p.benchmarks.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Real nodes in four {@link Host} processes, and an outside record of what they should know. */
final class Cluster implements AutoCloseable {

    static final int HOSTS = 4;

    private static final int SEEDS = 3;
    private static final long COMMAND_SECONDS = 120;

    private final WorkDirectory work = WorkDirectory.create();
    private final List<CommandClient> hosts = new ArrayList<>();
    private final List<String> seeds = new ArrayList<>();
    private final List<CompletableFuture<String>> pending = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();

    /** The nodes that run and do not stop, the oldest first, each with its process. */
    private final Map<String, CommandClient> live = Collections.synchronizedMap(new LinkedHashMap<>());

    private final Set<String> suspected = ConcurrentHashMap.newKeySet();
    private final Set<String> markedDead = ConcurrentHashMap.newKeySet();

    /** What the killed processes had used. */
    private Usage killed = Usage.NONE;

    private int started;

    /** Starts the processes with those JVM options. Their logs go to that directory. */
    Cluster(List<String> options, Path logs) throws IOException {
        Files.createDirectories(logs);
        for (int i = 0; i < HOSTS; i++) {
            CommandClient host =
                    new CommandClient(Host.class, options, List.of(work.path().toString()), logs.resolve(i + ".log"));
            hosts.add(host);
            host.listen(this::onLine);
        }
    }

    private void onLine(String line) {
        String[] words = line.split(" ", 3);
        if (!words[0].equals("suspected") && !words[0].equals("down")) {
            System.err.println(line); // the JVM itself, as with -Xlog
        } else if (live.containsKey(words[1]) && live.containsKey(words[2])) {
            (words[0].equals("down") ? markedDead : suspected).add(words[2]);
        }
    }

    /** Begins to start a node, and returns its name. The first nodes are the seed nodes, and start one by one. */
    String start() {
        String name = "n" + started + "@bench";
        CommandClient host = hosts.get(started++ % hosts.size());
        live.put(name, host);
        CompletableFuture<String> contact = ask(host, "start " + name + " " + String.join(" ", seeds));
        if (seeds.size() < SEEDS) {
            seeds.add(contact.join());
        } else {
            pending.add(contact);
        }
        return name;
    }

    /** How many nodes are live. */
    int size() {
        return live.size();
    }

    /** The live nodes of a process. */
    List<String> nodesOf(int host) {
        return live.keySet().stream()
                .filter(name -> live.get(name) == hosts.get(host))
                .toList();
    }

    /** Lets each of the nodes write an entry, and then begins to stop them gracefully. */
    void stop(List<String> names) {
        names.stream()
                .map(name -> ask(hostOf(name), "put " + name))
                .toList()
                .forEach(key -> acknowledged.add(key.join()));
        for (String name : names) {
            CommandClient host = hostOf(name);
            live.remove(name);
            pending.add(ask(host, "stop " + name));
        }
    }

    private CommandClient hostOf(String name) {
        return Objects.requireNonNull(live.get(name), name);
    }

    /** Sends SIGKILL to a process. */
    void kill(int index) {
        nodesOf(index).forEach(live::remove);
        CommandClient host = hosts.remove(index);
        killed = killed.plus(usageOf(host));
        host.kill();
    }

    /**
     * Whether all starts and stops have ended, there is one leader, and each live node is synchronized and knows
     * exactly the live nodes, their services and all acknowledged entries.
     */
    boolean isSettled() {
        pending.removeIf(command -> command.getNow(null) != null);
        return pending.isEmpty()
                && sum("agreeing " + live.size()) == live.size()
                && sum("leaders") == 1
                && lacking() == 0;
    }

    /** How many live nodes lack an acknowledged entry. */
    long lacking() {
        return sum("lacking " + String.join(" ", acknowledged));
    }

    /** How many live nodes another one has suspected since the last call. */
    int takeSuspected() {
        return take(suspected);
    }

    /** How many live nodes another one has marked dead since the last call. */
    int takeMarkedDead() {
        return take(markedDead);
    }

    private static int take(Set<String> names) {
        List<String> taken = List.copyOf(names);
        taken.forEach(names::remove);
        return taken.size();
    }

    /** What all processes have used so far. */
    Usage usage() {
        return hosts.stream().map(Cluster::usageOf).reduce(killed, Usage::plus);
    }

    private static Usage usageOf(CommandClient host) {
        Duration cpu = host.handle().info().totalCpuDuration().orElseThrow();
        return new Usage(
                cpu.toMillis() / 1e3, Long.parseLong(ask(host, "handshakes").join()));
    }

    private long sum(String command) {
        return hosts.stream().map(host -> ask(host, command)).toList().stream()
                .mapToLong(answer -> Long.parseLong(answer.join()))
                .sum();
    }

    private static CompletableFuture<String> ask(CommandClient host, String command) {
        return host.ask(command).orTimeout(COMMAND_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() throws IOException {
        hosts.forEach(CommandClient::kill);
        work.close();
    }
}

package io.barrel.p2p.test.faults;

import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import io.barrel.testsupport.Timeouts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A node in a JVM of its own on a host of a network. Its log is kept in a file; used by one thread. */
final class NodeProcess extends ChildProcess {

    static final int PORT = 7400;

    private static final int MAX_EVENTS = 10_000;
    private static final int MAX_ANSWERS = 16;

    private final NodeId name;
    private final NodeLog log;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>(MAX_ANSWERS);
    private final Deque<ProcessEvent> events = new ArrayDeque<>();
    private boolean frozen;

    private NodeProcess(NodeId name, Command command, NodeLog log) {
        super(command.interactive().appendLog(), log.file());
        this.name = name;
        this.log = log;
    }

    /**
     * Starts one and returns at once.
     *
     * @param directory where its data are; a node that is started again finds its identity there
     * @param contacts as a configuration takes them
     */
    static NodeProcess start(
            NodeId name,
            NamespaceNetwork.Host host,
            Path directory,
            NodeLog log,
            TimingProfile pace,
            List<String> contacts) {
        Command command = Command.of(host.exec())
                .args(NodeJvm.command())
                .args(
                        name.value(),
                        host.address(),
                        Integer.toString(PORT),
                        directory.toString(),
                        pace.name(),
                        String.join(",", contacts));
        NodeProcess node = new NodeProcess(name, command, log);
        Thread reader = new Thread(node::read, "output of " + name);
        reader.setDaemon(true);
        reader.start();
        return node;
    }

    NodeId name() {
        return name;
    }

    NodeLog log() {
        return log;
    }

    boolean isFrozen() {
        return frozen;
    }

    /** Waits until the node runs, which does not mean that it has joined. */
    void awaitStarted() {
        expect("started", Timeouts.PROCESS_TIMEOUT);
    }

    /** Both views now. Not to be called on a frozen node. */
    ViewSnapshot neighbours() {
        return ViewSnapshot.parse(request("views", "views "));
    }

    /** The members as it knows them: each name and its status; none while it joins. Not for a frozen node. */
    Map<NodeId, String> members() {
        return byName("members");
    }

    /** Where it believes the members to be, as {@code host:port}. Not to be called on a frozen node. */
    Map<NodeId, String> addresses() {
        return byName("addresses");
    }

    private Map<NodeId, String> byName(String question) {
        Map<NodeId, String> answers = new TreeMap<>();
        String answer = request(question, question + " ");
        for (String member : answer.isEmpty() ? new String[0] : answer.split(",", -1)) {
            String[] parts = member.split("=", 2);
            answers.put(NodeId.of(parts[0]), parts[1]);
        }
        return answers;
    }

    /** Broadcasts a text; when, on the machine's monotonic clock, in nanoseconds. */
    long publish(String text) {
        return Long.parseLong(request("publish " + text, "published "));
    }

    /** When its first subscriber got a text, on the same clock; 0 if it has not. */
    long deliveredAt(String text) {
        return Long.parseLong(request("time " + text, "time "));
    }

    /** Broadcasts in full, announcements, grafts and prunes it sent since it started. */
    List<Long> gossipSent() {
        return Arrays.stream(request("counts", "counts ").split(",", -1))
                .map(Long::valueOf)
                .toList();
    }

    /** How often each of the node's two subscribers got a text. */
    List<Integer> deliveries(String text) {
        return Arrays.stream(request("hear " + text, "heard ").split(",", -1))
                .map(Integer::valueOf)
                .toList();
    }

    /** Its services and messages. */
    NodeServices services() {
        return new NodeServices(this);
    }

    /** Sends a line; returns the response after the required prefix. Not to a frozen node. */
    String request(String line, String begin) {
        requireAlive();
        input().println(line);
        return expect(begin, Timeouts.AWAIT_TIMEOUT);
    }

    /** The events so far, oldest first; the newest {@value MAX_EVENTS}. */
    List<ProcessEvent> events() {
        synchronized (events) {
            return List.copyOf(events);
        }
    }

    /** What {@code kill -STOP} does: the process is paused and does not know it. */
    void freeze() {
        requireAlive();
        signal("STOP");
        frozen = true;
    }

    /** What {@code kill -CONT} does. */
    void thaw() {
        requireAlive();
        signal("CONT");
        frozen = false;
    }

    /** The rest of the next answer, which must begin so. */
    private String expect(String begin, Duration timeout) {
        try {
            String answer = answers.poll(timeout.toSeconds(), TimeUnit.SECONDS);
            if (answer == null || !answer.startsWith(begin)) {
                throw new AssertionError(name + " answers '" + answer + "', not '" + begin + "'; see " + log.file());
            }
            return answer.substring(begin.length());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private void read() {
        try (BufferedReader out = reader()) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.startsWith("event ")) {
                    remember(ProcessEvent.parse(line.substring("event ".length())));
                } else {
                    answers.add(line); // throws if nobody takes them
                }
            }
        } catch (IOException e) {
            answers.offer("end of output: " + e.getMessage()); // a killed process; nobody may be waiting
        }
    }

    private void remember(ProcessEvent event) {
        synchronized (events) {
            if (events.size() == MAX_EVENTS) {
                events.removeFirst();
            }
            events.add(event);
        }
    }
}

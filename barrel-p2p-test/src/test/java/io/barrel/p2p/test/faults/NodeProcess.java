package io.barrel.p2p.test.faults;

import io.barrel.p2p.wire.NodeId;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A node in a JVM of its own on a host of a network. Its log is kept in a file; used by one thread. */
final class NodeProcess implements AutoCloseable {

    static final int PORT = 7400;

    private static final int MAX_EVENTS = 10_000;
    private static final int MAX_ANSWERS = 16;
    private static final long ANSWER_SECONDS = 30;

    /** A dozen JVMs that start at once share two cores, with those of another test. */
    private static final long START_SECONDS = 120;

    private final NodeId name;
    private final Process process;
    private final NodeLog log;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>(MAX_ANSWERS);
    private final Deque<ProcessEvent> events = new ArrayDeque<>();
    private boolean frozen;

    private NodeProcess(NodeId name, Process process, NodeLog log) {
        this.name = name;
        this.process = process;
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
        List<String> command = new ArrayList<>(host.exec());
        command.addAll(NodeJvm.command());
        command.addAll(List.of(
                name.value(),
                host.address(),
                Integer.toString(PORT),
                directory.toString(),
                pace.name(),
                String.join(",", contacts)));
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.file().toFile()))
                    .start();
            NodeProcess node = new NodeProcess(name, process, log);
            Thread reader = new Thread(node::read, "output of " + name);
            reader.setDaemon(true);
            reader.start();
            return node;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        expect("started", START_SECONDS);
    }

    /** Both views now. Not to be called on a frozen node. */
    ViewSnapshot neighbours() {
        sendLine("views");
        return ViewSnapshot.parse(expect("views "));
    }

    /** The members as it knows them: each name and its status; none while it joins. Not to be asked of a frozen node. */
    Map<NodeId, String> members() {
        return byName("members");
    }

    /** Where it believes the members to be, as {@code host:port}. Not to be called on a frozen node. */
    Map<NodeId, String> addresses() {
        return byName("addresses");
    }

    private Map<NodeId, String> byName(String question) {
        sendLine(question);
        Map<NodeId, String> answers = new TreeMap<>();
        String answer = expect(question + " ");
        for (String member : answer.isEmpty() ? new String[0] : answer.split(",", -1)) {
            String[] parts = member.split("=", 2);
            answers.put(NodeId.of(parts[0]), parts[1]);
        }
        return answers;
    }

    /** Broadcasts a text; when, on the machine's monotonic clock, in nanoseconds. */
    long publish(String text) {
        sendLine("publish " + text);
        return Long.parseLong(expect("published "));
    }

    /** When its first subscriber got a text, on the same clock; 0 if it has not. */
    long deliveredAt(String text) {
        sendLine("time " + text);
        return Long.parseLong(expect("time "));
    }

    /** Broadcasts in full, announcements, grafts and prunes it sent since it started. */
    List<Long> gossipSent() {
        sendLine("counts");
        return Arrays.stream(expect("counts ").split(",", -1))
                .map(Long::valueOf)
                .toList();
    }

    /** How often each of the node's two subscribers got a text. */
    List<Integer> deliveries(String text) {
        sendLine("hear " + text);
        return Arrays.stream(expect("heard ").split(",", -1))
                .map(Integer::valueOf)
                .toList();
    }

    /** Its services and messages. */
    NodeServices services() {
        return new NodeServices(this);
    }

    /** Sends a line; returns the response after the required prefix. Not to a frozen node. */
    String request(String line, String begin) {
        sendLine(line);
        return expect(begin);
    }

    /** The events so far, oldest first; the newest {@value MAX_EVENTS}. */
    List<ProcessEvent> events() {
        synchronized (events) {
            return List.copyOf(events);
        }
    }

    /** What {@code kill -9} does; waits for the end. */
    void kill() {
        process.destroyForcibly();
        awaitEnd();
    }

    /** What {@code kill -STOP} does: the process is paused and does not know it. */
    void freeze() {
        SystemCommand.signal("STOP", process.pid());
        frozen = true;
    }

    /** What {@code kill -CONT} does. */
    void thaw() {
        SystemCommand.signal("CONT", process.pid());
        frozen = false;
    }

    /** Kills the process, if it still runs. */
    @Override
    public void close() {
        process.destroyForcibly();
    }

    private void awaitEnd() {
        try {
            if (!process.waitFor(ANSWER_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError(name + " does not end");
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private void sendLine(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(name + " does not listen; see " + log.file(), e);
        }
    }

    /** The rest of the next answer, which must begin so. */
    private String expect(String begin) {
        return expect(begin, ANSWER_SECONDS);
    }

    private String expect(String begin, long seconds) {
        try {
            String answer = answers.poll(seconds, TimeUnit.SECONDS);
            if (answer == null || !answer.startsWith(begin)) {
                throw new AssertionError(name + " answers '" + answer + "', not '" + begin + "'; see " + log.file());
            }
            return answer.substring(begin.length());
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static IllegalStateException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new IllegalStateException(e);
    }

    private void read() {
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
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

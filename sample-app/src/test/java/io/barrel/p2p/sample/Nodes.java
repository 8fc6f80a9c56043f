package io.barrel.p2p.sample;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The processes of one test, started in one directory; all are killed at its end. */
final class Nodes implements AutoCloseable {

    /**
     * An argument for nodes of which none is lost while others run. A busy machine may silence one for longer than the
     * default, and it would miss what is posted meanwhile.
     */
    static final String PATIENT = "--barrel.p2p.link.idle-timeout=20s";

    /** An argument for nodes that soon miss one that was killed, but not each other in a short pause. */
    static final String STEADY = "--barrel.p2p.link.idle-timeout=5s";

    private final List<String> program;
    private final Path directory;
    private final String test;
    private final List<NodeProcess> started = new ArrayList<>();

    /**
     * None yet.
     *
     * @param directory their working directory
     * @param test names the folder of their logs below {@code target/it-logs}
     */
    Nodes(Path directory, String test) {
        this(NodeProcess.unpacked(), directory, test);
    }

    /** As the other one, for nodes of {@link NodeProcess#packed}. */
    Nodes(List<String> program, Path directory, String test) {
        this.program = program;
        this.directory = directory;
        this.test = test;
    }

    /** Starts a node with these arguments and no others. */
    NodeProcess start(String... arguments) {
        Path log = Path.of("target", "it-logs", test, "node-" + started.size() + ".log");
        NodeProcess node = NodeProcess.start(program, directory, log.toAbsolutePath(), arguments);
        started.add(node);
        return node;
    }

    /** Starts a node on any free HTTP port. */
    NodeProcess startOnAnyPort(String... arguments) {
        return start(Stream.concat(Stream.of("--server.port=0"), Arrays.stream(arguments))
                .toArray(String[]::new));
    }

    /** Waits until each has exactly the others as active peers. */
    static void awaitMesh(List<NodeProcess> nodes) {
        awaitMeshOf(nodes.stream().map(NodeProcess::port).toList());
    }

    /** As {@link #awaitMesh}, by HTTP port. */
    static void awaitMeshOf(List<Integer> ports) {
        await().atMost(LONG_AWAIT_TIMEOUT).untilAsserted(() -> {
            List<Board> boards = ports.stream().map(NodeProcess::board).toList();
            Set<String> all = boards.stream().map(Nodes::name).collect(Collectors.toSet());
            assertThat(all).hasSameSizeAs(ports);
            for (Board board : boards) {
                assertThat(activeAnd(board)).isEqualTo(all);
            }
        });
    }

    static String name(Board board) {
        return NodeProcess.nodeOf(board).id();
    }

    static Set<String> active(Board board) {
        return board.peers().active().stream().map(Board.ActivePeer::node).collect(Collectors.toSet());
    }

    private static Set<String> activeAnd(Board board) {
        return Stream.concat(active(board).stream(), Stream.of(name(board))).collect(Collectors.toSet());
    }

    @Override
    public void close() {
        started.forEach(NodeProcess::close);
    }
}

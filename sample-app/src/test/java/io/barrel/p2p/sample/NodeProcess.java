package io.barrel.p2p.sample;

import static org.awaitility.Awaitility.await;

import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import io.barrel.testsupport.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The sample in a process of its own; its output goes to a log file. */
public class NodeProcess extends ChildProcess {

    private static final Duration REQUEST = Duration.ofSeconds(20);
    private static final Pattern UP = Pattern.compile("(\\S+) is up: see http://localhost:(\\d+)/");
    private static final Pattern SLOW_LISTENER = Pattern.compile("A listener to \\S+ is slow");
    private static final Pattern SOCKET = Pattern.compile("socket:\\[(\\d+)]");
    private static final int ADDRESS_COLUMN = 1;
    private static final int STATE_COLUMN = 3;
    private static final int INODE_COLUMN = 9;
    private static final String LISTENING = "0A";

    private static final JsonMapper json = new JsonMapper();
    private static final HttpClient http =
            HttpClient.newBuilder().connectTimeout(REQUEST).build();

    private final Path log;

    /** Starts any command line of the sample and returns at once. */
    protected NodeProcess(Command command, Path log) {
        super(command, log);
        this.log = log;
    }

    /**
     * Starts one and returns at once.
     *
     * @param program {@link #packed} or {@link #unpacked}
     */
    static NodeProcess start(List<String> program, Path directory, Path log, String... arguments) {
        Command java = Command.of(Command.JAVA, "-Xmx128m").args(Command.LIGHT_JVM);
        return new NodeProcess(java.args(program).args(arguments).directory(directory), log);
    }

    /** The jar, as a user starts it. */
    static List<String> packed() {
        return List.of("-jar", System.getProperty("sample.jar"));
    }

    /** The same application, which starts in half the processor time. */
    public static List<String> unpacked() {
        return List.of(
                "-XX:SharedArchiveFile=" + System.getProperty("sample.classes"),
                "-jar",
                System.getProperty("sample.unpacked"));
    }

    /** Log lines a human should look at. On a busy machine a listener may be slow for no fault of its own. */
    public List<String> warnings() {
        return output().lines()
                .filter(line -> line.contains(" WARN ") || line.contains(" ERROR ") || line.startsWith("WARNING"))
                .filter(line -> !SLOW_LISTENER.matcher(line).find())
                .toList();
    }

    /** Waits until that many nodes have said in this log that they are up; their HTTP ports, in that order. */
    List<Integer> awaitPorts(int nodes) {
        await().alias("nodes up in " + log).atMost(Timeouts.PROCESS_TIMEOUT).until(() -> {
            requireAlive();
            return ports().size() >= nodes;
        });
        return ports();
    }

    /** Waits until the node is up; its HTTP port. */
    public int port() {
        return awaitPorts(1).get(0);
    }

    /** The page of the node. */
    URI page() {
        return uri(port(), "/");
    }

    Board board() {
        return board(port());
    }

    static Board board(int port) {
        return json.readValue(get(port, "/api/board").body(), Board.class);
    }

    /** The running node behind the board. */
    Board.Node node() {
        return nodeOf(board());
    }

    /** The node a board is about; fails if it does not run. */
    static Board.Node nodeOf(Board board) {
        Board.Node node = board.node();
        if (node == null) {
            throw new AssertionError("the node is stopped: " + board);
        }
        return node;
    }

    public JsonNode json(String path) {
        return json.readTree(get(port(), path).body());
    }

    public HttpResponse<String> get(String path) {
        return get(port(), path);
    }

    HttpResponse<String> post(String path) {
        return send(HttpRequest.newBuilder(uri(port(), path)).POST(HttpRequest.BodyPublishers.noBody()));
    }

    /** Sends JSON. */
    public HttpResponse<String> post(String path, String json) {
        return send("POST", path, json);
    }

    /** Sends JSON. */
    HttpResponse<String> put(String path, String json) {
        return send("PUT", path, json);
    }

    private HttpResponse<String> send(String method, String path, String json) {
        return send(HttpRequest.newBuilder(uri(port(), path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json)));
    }

    /** The lines of the event stream; ends when the node ends it. */
    Stream<String> events() throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(uri(port(), "/api/events")).build();
        return http.send(request, HttpResponse.BodyHandlers.ofLines()).body();
    }

    /** The UDP ports the process has open, from {@code /proc}. */
    Set<Integer> udpPorts() throws IOException {
        return sockets(List.of("udp", "udp6"), columns -> true);
    }

    /** The ports, of TCP and of UDP, where the process can be reached, from {@code /proc}. */
    Set<Integer> listeningPorts() throws IOException {
        Set<Integer> ports = new TreeSet<>(udpPorts());
        ports.addAll(sockets(List.of("tcp", "tcp6"), columns -> columns[STATE_COLUMN].equals(LISTENING)));
        return ports;
    }

    /** The ports of the process's sockets in those tables. */
    private Set<Integer> sockets(List<String> tables, Predicate<String[]> wanted) throws IOException {
        Path proc = Path.of("/proc", Long.toString(handle().pid()));
        Map<String, Integer> ports = new HashMap<>();
        for (String table : tables) {
            for (String line : Files.readAllLines(proc.resolve("net").resolve(table))) {
                String[] columns = line.strip().split("\\s+", -1);
                String address = columns[ADDRESS_COLUMN];
                if (address.indexOf(':') > 0 && wanted.test(columns)) {
                    ports.put(columns[INODE_COLUMN], Integer.parseInt(address.substring(address.indexOf(':') + 1), 16));
                }
            }
        }
        Set<Integer> found = new TreeSet<>();
        try (Stream<Path> descriptors = Files.list(proc.resolve("fd"))) {
            for (Path descriptor : descriptors.toList()) {
                Integer port = ports.get(inode(descriptor));
                if (port != null) {
                    found.add(port);
                }
            }
        }
        return found;
    }

    private static String inode(Path descriptor) throws IOException {
        if (!Files.isSymbolicLink(descriptor)) {
            return ""; // closed meanwhile
        }
        Matcher socket = SOCKET.matcher(Files.readSymbolicLink(descriptor).toString());
        return socket.matches() ? socket.group(1) : "";
    }

    private List<Integer> ports() {
        return UP.matcher(output())
                .results()
                .map((MatchResult line) -> Integer.valueOf(line.group(2)))
                .toList();
    }

    private static HttpResponse<String> get(int port, String path) {
        return send(HttpRequest.newBuilder(uri(port, path)).GET());
    }

    private static URI uri(int port, String path) {
        return URI.create("http://localhost:" + port + path);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return http.send(request.timeout(REQUEST).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}

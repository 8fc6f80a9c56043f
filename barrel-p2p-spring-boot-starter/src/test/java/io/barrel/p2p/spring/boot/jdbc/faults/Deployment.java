package io.barrel.p2p.spring.boot.jdbc.faults;

import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.jdbc.PostgresServer;
import io.barrel.p2p.spring.boot.jdbc.TcpProxy;
import io.barrel.p2p.spring.boot.jdbc.process.ApplicationProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Three hosts with a {@link Shop} each, their database, and the networks between them. Changed by one thread. */
final class Deployment implements AutoCloseable {

    static final int HOSTS = 3;

    final Path directory;
    PostgresServer postgres;
    String url;
    final UdpNetwork network = new UdpNetwork();

    /** Reaches the database past all partitions. */
    JdbcTemplate jdbc;

    final List<Host> hosts;

    /** From before each SIGSTOP until after its SIGCONT. */
    final List<Interval> pauses = new ArrayList<>();

    /** Processes that ended after their start, without a signal or a request to halt. */
    final List<String> crashes = new ArrayList<>();

    /** Whether the processes that start from now on lease all work. */
    boolean alwaysLeased;

    final boolean guarantees;
    private final List<ApplicationProcess> processes = new CopyOnWriteArrayList<>();
    private int failedStarts;

    Deployment(Path directory, boolean guarantees) throws IOException {
        this.directory = directory;
        this.guarantees = guarantees;
        this.postgres = PostgresServer.start("track_commit_timestamp=on");
        this.url = postgres.newDatabase();
        this.jdbc = jdbc(postgres);
        jdbc.execute(Shop.TABLES);
        this.hosts = IntStream.range(0, HOSTS)
                .mapToObj(number -> new Host(number, TcpProxy.to(url)))
                .toList();
    }

    /** Prints a line of the timeline, with the time of day that the logs of the processes have. */
    static void log(String what) {
        System.out.printf("%tT %s%n", LocalTime.now(ZoneId.systemDefault()), what);
    }

    /** Starts a process on each host that has none, as a supervisor does, and waits until all have started. */
    void awaitAllStarted() {
        await().atMost(PROCESS_TIMEOUT).pollInSameThread().until(() -> {
            for (Host host : hosts) {
                if (!host.process().isAlive()) {
                    host.start(false);
                }
            }
            return hosts.stream()
                    .allMatch(host -> !host.signalled && host.process().hasStarted());
        });
    }

    /** The application's database on a server. */
    JdbcTemplate jdbc(PostgresServer server) {
        return new JdbcTemplate(new DriverManagerDataSource(server.urlOfCopy(url)));
    }

    /** Leads new connections to another server. The caller closes the former one. */
    void switchTo(PostgresServer server) {
        postgres = server;
        url = server.urlOfCopy(url);
        jdbc = jdbc(server);
        hosts.forEach(host -> host.database.redirect(url));
    }

    void stopAll(String signal) {
        log("all nodes get SIG" + signal);
        hosts.forEach(host -> host.stop(signal));
        hosts.forEach(host -> host.process().awaitExit());
    }

    /** Replaces all nodes by ones with empty disks, and turns {@link #alwaysLeased} on or off. */
    void replaceAll(String signal) throws IOException {
        stopAll(signal);
        alwaysLeased = guarantees && !alwaysLeased;
        for (Host host : hosts) {
            host.start(true);
        }
        awaitAllStarted();
    }

    /** Starts a process with the same cookie on a fourth host, with a database and a directory of its own. */
    ApplicationProcess startStaging(String name, PostgresServer server) throws IOException {
        return launch(Files.createDirectory(directory.resolve(name)), name, name, HOSTS, server.urlOfCopy(url));
    }

    private ApplicationProcess launch(Path in, String name, String node, int host, String database) throws IOException {
        UdpNetwork.Endpoint endpoint = network.attach(host);
        List<String> properties = new ArrayList<>(List.of(
                "spring.datasource.url=" + database,
                "barrel.p2p.jdbc.enabled=" + guarantees,
                "barrel.p2p.jdbc.lease.always=" + alwaysLeased,
                "barrel.p2p.jdbc.initialize-schema=always",
                "barrel.p2p.cookie=cookie-of-the-fault-test",
                "barrel.p2p.node-name=" + node + "@shop",
                "barrel.p2p.data-dir=data/" + node,
                "barrel.p2p.bind-address=127.0.0.1",
                "barrel.p2p.listen-port=" + endpoint.listenPort(),
                "barrel.p2p.advertise-address=127.0.0.1:"
                        + endpoint.advertised().getLocalPort()));
        if (!guarantees) {
            properties.add("barrel.p2p.discovery.dir=discovery");
        }
        return new ApplicationProcess(Shop.class.getName(), in, name, properties);
    }

    /** The processes that have started and not ended. Any thread. */
    List<ApplicationProcess> running() {
        return processes.stream()
                .filter(process -> process.hasStarted() && process.isAlive())
                .toList();
    }

    /** The host that leads the election, or else the given one. */
    Host leaderOr(Host other) {
        return hosts.stream().filter(Host::leads).findFirst().orElse(other);
    }

    int starts() {
        return processes.size();
    }

    /** How many processes ended before they had started, as one does that finds no database. */
    int failedStarts() {
        return failedStarts;
    }

    @Override
    public void close() {
        network.close();
        processes.forEach(ApplicationProcess::close);
        hosts.forEach(host -> host.database.close());
        postgres.close();
    }

    /** The place of one process at a time. */
    final class Host {

        final int number;
        final TcpProxy database;
        private int index = -1;
        private String node = "";
        private boolean signalled;

        private Host(int number, TcpProxy database) {
            this.number = number;
            this.database = database;
        }

        ApplicationProcess process() {
            return processes.get(index);
        }

        /** Starts a process when the former one has ended: with an empty disk and a new name, or the former's. */
        void start(boolean empty) throws IOException {
            if (index >= 0) {
                noteExit();
            }
            String name = "p" + processes.size();
            node = empty ? name : node;
            processes.add(launch(directory, name, node, number, database.url()));
            index = processes.size() - 1;
            signalled = false;
            log("  " + name + " starts on host " + number + " as " + node + "@shop");
        }

        private void noteExit() {
            int code = process().awaitExit();
            if (signalled || code == Halt.EXIT_CODE) {
                return;
            }
            log("  " + process().name() + " has ended with " + code);
            if (process().hasStarted()) {
                crashes.add(process().name());
            } else {
                failedStarts++;
            }
        }

        /** Sends {@code KILL} or {@code TERM}, and returns at once. */
        void stop(String signal) {
            signalled = process().isAlive();
            process().signal(signal);
        }

        /** Pauses the process until the result is run. */
        Runnable pause() {
            ApplicationProcess paused = process();
            long before = System.nanoTime();
            paused.signal("STOP");
            return () -> {
                paused.signal("CONT");
                pauses.add(new Interval(paused.name(), before, System.nanoTime()));
            };
        }

        private boolean leads() {
            return Boolean.parseBoolean(process()
                    .send("leads")
                    .exceptionally(ended -> "false")
                    .completeOnTimeout("false", 1, TimeUnit.SECONDS)
                    .join());
        }

        @Override
        public String toString() {
            return process().name();
        }
    }
}

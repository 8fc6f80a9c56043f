package io.barrel.p2p.spring.boot.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Assumptions;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A PostgreSQL server that listens on loopback alone, and keeps its data in a directory of the test. */
final class PostgresServer implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Where Debian puts the programs, which are not on its PATH. */
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

    /** The user {@code nobody}: PostgreSQL refuses to run as root. */
    private static final int NOBODY = 65_534;

    private final Path directory;
    private final Path log;
    private final int port;
    private final Process process;
    private int databases;

    /** Starts one. */
    PostgresServer(Path directory) throws IOException, InterruptedException {
        Path programs = programs().orElseGet(() -> Assumptions.abort("PostgreSQL is needed: initdb and postgres"));
        this.directory = Files.createDirectory(directory.resolve("postgres"));
        this.log = directory.resolve("postgres.log");
        if (isRoot()) {
            Files.setAttribute(directory, "unix:uid", NOBODY);
            Files.setAttribute(this.directory, "unix:uid", NOBODY);
        }
        String data = this.directory.resolve("data").toString();
        Process made = launch(
                programs.resolve("initdb").toString(),
                "--pgdata=" + data,
                "--username=fence",
                "--auth=trust",
                "--encoding=UTF8",
                "--locale=C",
                "--no-sync");
        assertThat(made.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(made.exitValue()).as(() -> "initdb: see " + log).isZero();
        this.port = freePort();
        this.process = launch(
                programs.resolve("postgres").toString(),
                "-D",
                data,
                "-p",
                String.valueOf(port),
                "-c",
                "listen_addresses=127.0.0.1",
                "-c",
                "unix_socket_directories=",
                "-c",
                "fsync=off",
                "-c",
                "wal_level=logical");
        await().atMost(PATIENCE).until(this::isUp);
    }

    private static Optional<Path> programs() throws IOException {
        List<Path> places = new ArrayList<>();
        if (Files.isDirectory(DEBIAN)) {
            try (DirectoryStream<Path> versions = Files.newDirectoryStream(DEBIAN, "[0-9]*")) {
                versions.forEach(version -> places.add(version.resolve("bin")));
            }
            places.sort(Comparator.reverseOrder());
        }
        Stream<Path> path =
                Arrays.stream(System.getenv("PATH").split(File.pathSeparator)).map(Path::of);
        return Stream.concat(path, places.stream())
                .filter(place ->
                        Files.isExecutable(place.resolve("initdb")) && Files.isExecutable(place.resolve("postgres")))
                .findFirst();
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    private Process launch(String... command) throws IOException {
        List<String> whole = new ArrayList<>();
        if (isRoot()) {
            whole.addAll(List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
        }
        whole.addAll(List.of(command));
        return new ProcessBuilder(whole)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private boolean isUp() throws IOException {
        if (!process.isAlive()) {
            throw new IllegalStateException("PostgreSQL ended: " + Files.readString(log));
        }
        try (Connection connection = DriverManager.getConnection(url("postgres"))) {
            return connection.isValid(0);
        } catch (SQLException e) {
            return false;
        }
    }

    private String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=fence";
    }

    /** Creates a database and returns its address. */
    String newDatabase() {
        String name = "test" + ++databases;
        DataSource server = new DriverManagerDataSource(url("postgres"));
        new JdbcTemplate(server).execute("create database " + name);
        return url(name);
    }

    /** Ends it, and its sessions with it. */
    @Override
    public void close() throws IOException {
        new ProcessBuilder("kill", "-INT", String.valueOf(process.pid())).start();
        assertThat(process.onExit()).succeedsWithin(PATIENCE);
    }
}

package io.barrel.p2p.spring.boot.jdbc;

import io.barrel.testsupport.Command;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A PostgreSQL server. Tests that need neither settings of their own nor a restart share {@link TestDatabase}'s. */
public final class PostgresServer extends DatabaseServer {

    /** Where Debian puts the programs, which are not on its PATH. */
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

    /** The user {@code nobody}: PostgreSQL refuses to run as root. */
    private static final int NOBODY = 65_534;

    private final Path programs;
    private final List<String> settings;

    private PostgresServer(Path programs, List<String> settings) throws IOException {
        this.programs = programs;
        this.settings = settings;
        if (isRoot()) {
            Files.setAttribute(directory, "unix:uid", NOBODY);
        }
    }

    /**
     * Starts one, or aborts the test as skipped if PostgreSQL is not installed.
     *
     * @param settings such as {@code fsync=off}; the rest are PostgreSQL's defaults
     */
    public static PostgresServer start(String... settings) throws IOException {
        Path programs = programs()
                .orElseGet(() -> Assumptions.abort("PostgreSQL is needed: initdb, postgres and pg_basebackup"));
        PostgresServer server = new PostgresServer(programs, List.of(settings));
        server.initialize(server.command(
                "initdb", "--username=test", "--auth=trust", "--encoding=UTF8", "--locale=C", "--no-sync"));
        server.restart();
        return server;
    }

    /** Starts a server from a base backup of this one, with its settings: on its own, or as a streaming standby. */
    public PostgresServer copy(boolean standby) throws IOException {
        PostgresServer copy = new PostgresServer(programs, settings);
        List<String> backup = copy.command(
                "pg_basebackup",
                "--host=127.0.0.1",
                "--port=" + port,
                "--username=test",
                "--checkpoint=fast",
                "--no-sync");
        if (standby) {
            backup.add("--write-recovery-conf");
        }
        copy.initialize(backup);
        copy.restart();
        return copy;
    }

    /** Starts a new server with a dump of the database at that JDBC URL. */
    public static PostgresServer fromDump(String url) throws IOException {
        PostgresServer server = start("fsync=off");
        String dump = server.directory.resolve("dump").toString();
        server.runClient("pg_dump", url, "--format=custom", "--file=" + dump);
        server.runClient("pg_restore", server.url(server.systemDatabase()), "--create", dump);
        return server;
    }

    private void runClient(String program, String url, String... arguments) {
        Command.of(programs.resolve(program).toString(), "--dbname=" + url.substring("jdbc:".length()))
                .args(arguments)
                .succeed();
    }

    /** The JDBC URL of this server's copy of the database at another URL. */
    public String urlOfCopy(String url) {
        return url.replaceFirst(":\\d+/", ":" + port + "/");
    }

    /** Stops it if it runs, and starts it with the same data on the same port. */
    public void restart() throws IOException {
        stop();
        List<String> command =
                command("postgres", "--port=" + port, "--listen_addresses=127.0.0.1", "--unix_socket_directories=");
        settings.forEach(setting -> command.add("--" + setting));
        serve(command);
    }

    private List<String> command(String program, String... arguments) {
        List<String> command = new ArrayList<>();
        if (isRoot()) {
            command.addAll(List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
        }
        command.addAll(List.of(
                programs.resolve(program).toString(),
                "-D",
                directory.resolve("data").toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    private static Optional<Path> programs() throws IOException {
        List<Path> places = new ArrayList<>();
        if (Files.isDirectory(DEBIAN)) {
            try (DirectoryStream<Path> versions = Files.newDirectoryStream(DEBIAN, "[0-9]*")) {
                versions.forEach(version -> places.add(version.resolve("bin")));
            }
            places.sort(Comparator.reverseOrder());
        }
        return Stream.concat(searchPath(), places.stream())
                .filter(place -> Stream.of("initdb", "postgres", "pg_basebackup")
                        .map(place::resolve)
                        .allMatch(Files::isExecutable))
                .findFirst();
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    @Override
    String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=test";
    }

    @Override
    String systemDatabase() {
        return "postgres";
    }

    @Override
    String stopSignal() {
        return "QUIT";
    }
}

package io.barrel.p2p.spring.boot.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A small server of MySQL or MariaDB, which does not wait for the disk. */
public final class MySqlServer extends DatabaseServer {

    private final Path program;
    private final String urlFormat;

    private MySqlServer(Path program, String urlFormat) throws IOException {
        this.program = program;
        this.urlFormat = urlFormat;
    }

    /** Starts the MySQL that the variable {@code MYSQLD} or the PATH names, or aborts the test as skipped. */
    static MySqlServer startMySql() throws IOException {
        Path program = Stream.concat(
                        Stream.ofNullable(System.getenv("MYSQLD")).map(Path::of),
                        searchPath().map(place -> place.resolve("mysqld")))
                // MariaDB installs a link of this name.
                .filter(file -> Files.isExecutable(file) && !Files.exists(file.resolveSibling("mariadbd")))
                .findFirst()
                .orElseGet(() -> Assumptions.abort("MySQL is needed: mysqld, on the PATH or in MYSQLD"));
        MySqlServer server = new MySqlServer(program, "jdbc:mysql://127.0.0.1:%d/%s?user=root&sslMode=DISABLED");
        server.initialize(server.command("--innodb-redo-log-capacity=8M", "--initialize-insecure"));
        server.serve(server.command("--innodb-redo-log-capacity=8M", "--mysqlx=OFF", "--tls-version="));
        return server;
    }

    /** Starts MariaDB with further options, or aborts the test as skipped. */
    public static MySqlServer startMariaDb(String... options) throws IOException {
        Path program = Stream.concat(searchPath(), Stream.of(Path.of("/usr/sbin")))
                .map(place -> place.resolve("mariadbd"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseGet(() -> Assumptions.abort("MariaDB is needed: mariadbd"));
        MySqlServer server = new MySqlServer(program, "jdbc:mariadb://127.0.0.1:%d/%s?user=root");
        // Without accounts it needs no system tables, and starts in an empty directory.
        Files.createDirectory(server.directory.resolve("data"));
        List<String> command =
                server.command("--innodb-log-file-size=8M", "--skip-grant-tables", "--character-set-server=utf8mb4");
        command.addAll(List.of(options));
        server.serve(command);
        return server;
    }

    private List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + directory.resolve("data"),
                "--tmpdir=" + directory,
                "--socket=" + directory.resolve("socket"),
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--max-connections=300",
                "--skip-log-bin",
                "--performance-schema=OFF",
                "--innodb-buffer-pool-size=32M",
                "--innodb-doublewrite=OFF",
                "--innodb-flush-method=nosync",
                "--innodb-flush-log-at-trx-commit=2"));
        command.addAll(List.of(arguments));
        return command;
    }

    @Override
    String url(String database) {
        return urlFormat.formatted(port, database);
    }

    @Override
    String systemDatabase() {
        return "information_schema";
    }

    @Override
    String stopSignal() {
        return "KILL";
    }
}

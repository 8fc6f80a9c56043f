package io.barrel.p2p.spring.boot.example;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.testsupport.Command;
import io.barrel.testsupport.HostFeature;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Runs commands of a page in bash, with the hosts of the page replaced by nodes of the test. */
final class Shell {

    private final Path directory;
    private final Map<String, String> replacements = new LinkedHashMap<>();

    /** Skips the test where the commands cannot run. */
    Shell(Path directory) {
        assumeTrue(HostFeature.BASH.isPresent(), "bash and curl are needed");
        this.directory = directory;
    }

    /** From now on, the web server that the page calls so is that of the application. */
    Shell host(String host, NodeApplication application) {
        return replace(host + ":8080", "localhost:" + application.uri("").getPort());
    }

    /** From now on, that text of the page stands for another one. */
    Shell replace(String text, String by) {
        replacements.put(text, by);
        return this;
    }

    /** What the command printed; it must end well. */
    String run(String command) {
        String replaced = command;
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            replaced = replaced.replace(replacement.getKey(), replacement.getValue());
        }
        // Not as an argument, whose quotes Windows would not preserve.
        return Command.of("bash").directory(directory).succeed(replaced);
    }
}

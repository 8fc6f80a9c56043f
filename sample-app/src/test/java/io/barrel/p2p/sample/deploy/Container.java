package io.barrel.p2p.sample.deploy;

import io.barrel.p2p.sample.NodeProcess;
import io.barrel.testsupport.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A container of the image, as a process: the image's own command line and environment, and nothing of the environment
 * of the tests. Its root is a directory, below which it finds {@code /srv} and {@code /tmp}.
 */
final class Container extends NodeProcess {

    private static final Pattern ROOTED = Pattern.compile("(^|=)(/srv|/tmp)");

    private Container(Command command, Path log) {
        super(command, log);
    }

    /**
     * Starts one and returns at once.
     *
     * @param root what is left there by an earlier one is its volume
     * @param environment what is added to the image's own
     */
    static Container start(Image image, Host host, Path root, Map<String, String> environment, Path log)
            throws IOException {
        Files.createDirectories(root.resolve("srv/data"));
        Files.createDirectories(root.resolve("tmp"));
        Command command =
                Command.of(Command.JAVA).directory(image.workDirectory()).clearEnvironment();
        image.jvmOptions().forEach(option -> command.args(within(root, option)));
        for (Map<String, String> variables : List.of(image.stage().environment(), environment, host.environment())) {
            variables.forEach((name, value) -> command.environment(name, within(root, value)));
        }
        command.environment(
                "JAVA_TOOL_OPTIONS",
                String.join(" ", Command.LIGHT_JVM) + " -Xmx128m -Djava.io.tmpdir=" + root.resolve("tmp")
                        + " -Djdk.net.hosts.file=" + host.hosts());
        return new Container(command.args(image.program()), log);
    }

    private static String within(Path root, String text) {
        return ROOTED.matcher(text).replaceAll(match -> match.group(1) + root + match.group(2));
    }

    /** The status of the answer. */
    int status(String path) {
        return get(path).statusCode();
    }

    String text(String path) {
        return get(path).body();
    }
}

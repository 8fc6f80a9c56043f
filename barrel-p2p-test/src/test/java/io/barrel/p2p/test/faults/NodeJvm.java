package io.barrel.p2p.test.faults;

import io.barrel.testsupport.Command;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The command that runs {@link NodeMain}. Its classes come from an archive for class data sharing, which halves the
 * processor time of a start.
 */
final class NodeJvm {

    private static final Path TOOLS = Path.of(System.getProperty("java.home"), "bin");

    private static final List<String> OPTIONS = List.of(
            "-Xmx96m",
            "-Xss512k",
            // The standard output is for the node's answers.
            "-Xlog:disable",
            "--enable-native-access=ALL-UNNAMED",
            FaultsCodec.configured().option(),
            "-Dlogback.configurationFile=logback-node.xml");

    private static @Nullable List<String> command;

    private NodeJvm() {}

    /** The command without the arguments of the node. The first call makes the archive, which takes some seconds. */
    static synchronized List<String> command() {
        if (command == null) {
            try {
                command = train(Files.createTempDirectory(Files.createDirectories(Convergence.DIRECTORY), "jvm")
                        .toAbsolutePath());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return command;
    }

    /** Runs a node without contacts, which stops at once because its input is empty. */
    private static List<String> train(Path directory) {
        String classPath = packedClassPath(directory);
        Path archive = untilExit(directory.resolve("classes.jsa"));
        Command.of(java("-XX:ArchiveClassesAtExit=" + archive, classPath))
                .args(
                        "training@faults",
                        "127.0.0.1",
                        "0",
                        directory.resolve("data").toString(),
                        TimingProfile.TEST.name(),
                        "")
                .succeed();
        return java("-XX:SharedArchiveFile=" + archive, classPath);
    }

    /** The JVM archives no classes of directories, so each is replaced by a jar. */
    private static String packedClassPath(Path directory) {
        StringJoiner packed = new StringJoiner(File.pathSeparator);
        String[] entries = System.getProperty("java.class.path").split(File.pathSeparator, -1);
        for (int i = 0; i < entries.length; i++) {
            if (entries[i].endsWith(".jar")) {
                packed.add(entries[i]);
            } else if (new File(entries[i]).isDirectory()) {
                String jar = untilExit(directory.resolve(i + ".jar")).toString();
                Command.of(TOOLS.resolve("jar").toString(), "cf0", jar, "-C", entries[i], ".")
                        .succeed();
                packed.add(jar);
            }
        }
        return packed.toString();
    }

    private static List<String> java(String archive, String classPath) {
        return Stream.of(
                        List.of(Command.JAVA),
                        Command.LIGHT_JVM,
                        OPTIONS,
                        List.of(archive, "-cp", classPath, NodeMain.class.getName()))
                .flatMap(List::stream)
                .toList();
    }

    private static Path untilExit(Path file) {
        file.toFile().deleteOnExit();
        return file;
    }
}

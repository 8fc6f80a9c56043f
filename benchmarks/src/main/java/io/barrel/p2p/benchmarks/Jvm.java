package io.barrel.p2p.benchmarks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Commands for further processes with the same Java as this one. */
public final class Jvm {

    private Jvm() {}

    /** The command for a program, with the class path of this process. */
    public static ProcessBuilder of(Class<?> program, List<String> options, List<String> arguments) {
        return of(program, System.getProperty("java.class.path"), options, arguments);
    }

    /** The command for a program, with that class path. */
    public static ProcessBuilder of(Class<?> program, String classPath, List<String> options, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("--enable-native-access=ALL-UNNAMED");
        command.addAll(options);
        command.addAll(List.of("-classpath", classPath, program.getName()));
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }
}

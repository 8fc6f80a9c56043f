package io.barrel.p2p.sample.launcher;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;

/**
 * With {@code --nodes=3}, starts three nodes in separate processes instead of one in this process. They get its Java,
 * class path and arguments. They also end with it: it stops them when it shuts down, and they stop by themselves if it
 * was killed.
 */
final class SiblingNodes implements ApplicationListener<ApplicationStartingEvent> {

    private static final String NODES = "nodes";
    private static final String LAUNCHER = "sample.launcher-pid";
    private static final int MOST_NODES = 20;
    private static final long STOP_SECONDS = 20;

    @Override
    public void onApplicationEvent(ApplicationStartingEvent event) {
        ApplicationArguments arguments = new DefaultApplicationArguments(event.getArgs());
        endWithLauncher(arguments);
        int nodes = nodes(arguments);
        if (nodes > 1) {
            Class<?> main = Objects.requireNonNull(event.getSpringApplication().getMainApplicationClass());
            run(nodes, command(main, arguments));
            System.exit(0);
        }
    }

    /** Runs the nodes until all have ended. */
    private static void run(int nodes, List<String> command) {
        List<Process> processes = new ArrayList<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(processes), "sibling-nodes"));
        for (int i = 0; i < nodes; i++) {
            processes.add(start(command));
        }
        processes.forEach(process -> process.onExit().join());
    }

    /** Shuts down this process as soon as the process that launched it has ended. */
    private static void endWithLauncher(ApplicationArguments arguments) {
        List<String> launcher = arguments.getOptionValues(LAUNCHER);
        if (launcher == null) {
            return;
        }
        Thread watch = new Thread(
                () -> {
                    ProcessHandle.of(Long.parseLong(launcher.get(0)))
                            .ifPresent(process -> process.onExit().join());
                    System.exit(0);
                },
                "launcher-watch");
        watch.setDaemon(true);
        watch.start();
    }

    private static int nodes(ApplicationArguments arguments) {
        List<String> values = arguments.getOptionValues(NODES);
        if (values == null) {
            return 1;
        }
        String value = String.join(",", values);
        if (!value.matches("[1-9][0-9]?") || Integer.parseInt(value) > MOST_NODES) {
            throw new IllegalArgumentException(
                    "--nodes=" + value + " must be a number of nodes from 1 to " + MOST_NODES);
        }
        return Integer.parseInt(value);
    }

    private static Process start(List<String> command) {
        try {
            return new ProcessBuilder(command).inheritIO().start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start another node: " + command.get(0), e);
        }
    }

    static List<String> command(Class<?> main, ApplicationArguments arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (!option.startsWith("-agentlib:jdwp")) {
                command.add(option);
            }
        }
        String classPath = System.getProperty("java.class.path");
        if (classPath.endsWith(".jar") && !classPath.contains(File.pathSeparator)) {
            command.addAll(List.of("-jar", classPath));
        } else {
            command.addAll(List.of("-cp", classPath, main.getName()));
        }
        for (String argument : arguments.getSourceArgs()) {
            if (!argument.startsWith("--" + NODES + "=")) {
                command.add(argument);
            }
        }
        command.add("--" + LAUNCHER + "=" + ProcessHandle.current().pid());
        return command;
    }

    private static void stop(List<Process> processes) {
        processes.forEach(Process::destroy);
        try {
            for (Process process : processes) {
                if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Jvm;
import io.barrel.p2p.benchmarks.Settings;
import io.barrel.p2p.benchmarks.WorkDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Processes that end together, and a directory that all of them know. */
final class Children implements AutoCloseable {

    /** Further options for Java, such as those of a profiler. */
    private static final String MORE_OPTIONS = System.getProperty("bench.options", "");

    /** That of this process. */
    static final List<Path> CLASS_PATH = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(Path::of)
            .toList();

    private final WorkDirectory work;
    private final Path log;
    private final List<String> options;
    private final List<Child> children = new ArrayList<>();

    private Children(WorkDirectory work, Path log, List<String> options) {
        this.work = work;
        this.log = log;
        this.options = options;
    }

    /**
     * None yet. All log to a file beside the output.
     *
     * @param options for Java
     */
    static Children create(Settings settings, List<String> options) throws IOException, GeneralSecurityException {
        WorkDirectory work = WorkDirectory.create();
        Keys.in(work.path()).create();
        List<String> all = Stream.concat(options.stream(), Stream.of(MORE_OPTIONS.split(" ", -1)))
                .filter(option -> !option.isEmpty())
                .toList();
        return new Children(work, settings.output().resolveSibling("others.log"), all);
    }

    /**
     * Starts a {@link Worker} with the same Java and class path as this process.
     *
     * @param launcher stands before its command
     * @param role the kind of its role
     * @param more what the role takes
     */
    Child start(List<String> launcher, Contender contender, String role, List<String> more) throws IOException {
        ProcessBuilder builder = worker(contender, role, more);
        builder.command().addAll(0, launcher);
        return start(builder);
    }

    /** The command of a {@link Worker}. */
    ProcessBuilder worker(Contender contender, String role, List<String> more) {
        List<String> arguments = Stream.concat(
                        Stream.of(contender.name(), role, work.path().toString()), more.stream())
                .toList();
        return Jvm.of(
                Worker.class,
                Stream.concat(Child.ACCESS.stream(), options.stream()).toList(),
                arguments);
    }

    /** Starts a program with a class path of its own. */
    Child start(Class<?> program, List<Path> classPath, List<String> arguments) throws IOException {
        return start(Jvm.of(program, options, arguments), classPath);
    }

    Child start(ProcessBuilder builder, List<Path> classPath) throws IOException {
        String joined = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        builder.command().set(builder.command().indexOf("-classpath") + 1, joined);
        return start(builder);
    }

    Child start(ProcessBuilder builder) throws IOException {
        Child child = Child.start(builder, log);
        children.add(child);
        return child;
    }

    Path directory() {
        return work.path();
    }

    @Override
    public void close() throws IOException {
        children.forEach(Child::kill);
        children.forEach(Child::close);
        work.close();
    }
}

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
import java.util.concurrent.CopyOnWriteArrayList;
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
    private final List<Child> children = new CopyOnWriteArrayList<>();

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
        List<String> all = Stream.of(Usage.OPTIONS, options, List.of(MORE_OPTIONS.split(" ", -1)))
                .flatMap(List::stream)
                .filter(option -> !option.isEmpty())
                .toList();
        return new Children(work, settings.output().resolveSibling("others.log"), all);
    }

    /** The command of a {@link Worker}, with the kind of its role and what the role takes. */
    ProcessBuilder worker(Variant<Contender> variant, String role, List<String> more) {
        List<String> arguments = new ArrayList<>(
                List.of(variant.system().name(), role, work.path().toString()));
        arguments.addAll(more);
        return java(Worker.class, variant, Child.ACCESS, arguments);
    }

    /** The command of a program with the jars of a variant. */
    ProcessBuilder java(Class<?> program, Variant<?> variant, List<String> moreOptions, List<String> arguments) {
        String classPath =
                variant.classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        return Jvm.of(
                program,
                classPath,
                Stream.concat(moreOptions.stream(), options.stream()).toList(),
                arguments);
    }

    Child start(ProcessBuilder builder) throws IOException {
        Child child = Child.start(builder, log);
        children.add(child);
        return child;
    }

    Path directory() {
        return work.path();
    }

    /** Any thread may call this. */
    void kill() {
        children.forEach(Child::kill);
    }

    @Override
    public void close() throws IOException {
        kill();
        children.forEach(Child::close);
        work.close();
    }
}

package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Settings;
import io.barrel.p2p.benchmarks.WorkDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Processes that end together, and a directory that all of them know. */
final class Children implements AutoCloseable {

    /** Further options for Java, such as those of a profiler. */
    private static final String MORE_OPTIONS = System.getProperty("bench.options", "");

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
     * Starts one.
     *
     * @param launcher stands before its command
     * @param role the kind of its role
     * @param more what the role takes
     */
    Child start(List<String> launcher, Contender contender, String role, List<String> more) throws IOException {
        List<String> arguments = Stream.concat(
                        Stream.of(contender.name(), role, work.path().toString()), more.stream())
                .toList();
        Child child = Child.start(launcher, options, log, arguments);
        children.add(child);
        return child;
    }

    @Override
    public void close() throws IOException {
        children.forEach(Child::kill);
        children.forEach(Child::close);
        work.close();
    }
}

package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.internal.base.problem.Problem;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * What is wrong, according to this node.
 *
 * @param severity the worst of the problems; {@code ok} if there is none
 * @param total how many there are
 * @param problems errors first, then by code and name; at most {@value #LIMIT} per code, so that none displaces others
 * @param advice what is not a problem, or not yet, in the same form; no count includes it
 * @param acknowledged those that the other components leave out, in the same form
 */
record ProblemsDescriptor(
        String severity,
        int errors,
        int warnings,
        int total,
        List<Entry> problems,
        List<Entry> advice,
        List<Entry> acknowledged)
        implements OperationResponseBody {

    private static final int LIMIT = 100;

    private static final Comparator<Problem> ORDER = Comparator.comparing(Problem::severity)
            .thenComparing(problem -> problem.code().id())
            .thenComparing(Problem::subject, Comparator.nullsFirst(Comparator.naturalOrder()));

    /** @param map the map whose entry {@code name} is, for a live property */
    record Entry(
            String code,
            String severity,
            String section,
            @Nullable String name,
            String cause,
            String action,
            @Nullable String map) {

        static Entry of(Problem problem) {
            return new Entry(
                    problem.code().id(),
                    problem.severity().id(),
                    problem.code().section(),
                    problem.subject(),
                    problem.cause(),
                    problem.fix(),
                    problem.keys().get("map") instanceof String map ? map : null);
        }
    }

    static ProblemsDescriptor of(List<Problem> all, List<Problem> advice, List<Problem> acknowledged) {
        int errors = (int) all.stream()
                .filter(problem -> problem.severity() == Problem.Severity.ERROR)
                .count();
        List<Entry> shown = entries(all);
        return new ProblemsDescriptor(
                all.isEmpty() ? "ok" : shown.get(0).severity(),
                errors,
                all.size() - errors,
                all.size(),
                shown,
                entries(advice),
                entries(acknowledged));
    }

    private static List<Entry> entries(List<Problem> problems) {
        return problems.stream()
                .sorted(ORDER)
                .collect(Collectors.groupingBy(Problem::code, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(ofCode -> ofCode.stream().limit(LIMIT))
                .map(Entry::of)
                .toList();
    }
}

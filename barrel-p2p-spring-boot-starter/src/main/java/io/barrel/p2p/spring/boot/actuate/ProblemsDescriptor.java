package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.Problem;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * What is wrong, according to this node.
 *
 * @param severity the worst of the problems; {@code ok} if there is none
 * @param total how many there are
 * @param problems errors first, then by code and name; at most {@value #LIMIT} of each code, so that one kind does not displace others
 */
record ProblemsDescriptor(String severity, int errors, int warnings, int total, List<Problem> problems)
        implements OperationResponseBody {

    private static final int LIMIT = 100;

    private static final Comparator<Problem> ORDER = Comparator.comparing((Problem problem) -> !isError(problem))
            .thenComparing(Problem::code)
            .thenComparing(Problem::name, Comparator.nullsFirst(Comparator.naturalOrder()));

    static ProblemsDescriptor of(Stream<Problem> found) {
        List<Problem> all = found.sorted(ORDER).toList();
        int errors = (int) all.stream().filter(ProblemsDescriptor::isError).count();
        List<Problem> shown = all.stream()
                .collect(Collectors.groupingBy(Problem::code, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(ofCode -> ofCode.stream().limit(LIMIT))
                .toList();
        return new ProblemsDescriptor(
                all.isEmpty() ? "ok" : all.get(0).severity(), errors, all.size() - errors, all.size(), shown);
    }

    private static boolean isError(Problem problem) {
        return problem.severity().equals(Problem.ERROR);
    }
}

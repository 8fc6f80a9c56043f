package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.spring.boot.internal.method.JsonShape.StateField;
import io.barrel.p2p.spring.boot.internal.method.PayloadDifference.Change;
import io.barrel.p2p.spring.boot.internal.support.JsonFailures;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/**
 * Raises one problem for each class that does not survive JSON. Texts never contain values.
 *
 * <p>Any thread may call it, and the fields that it has named are in concurrent maps.
 */
final class PayloadProblems {

    private final BeanFactory beans;
    private final Map<Type, Set<String>> lostFields = new ConcurrentHashMap<>();
    private final Map<Type, Map<String, Change>> changedFields = new ConcurrentHashMap<>();

    PayloadProblems(BeanFactory beans) {
        this.beans = beans;
    }

    /**
     * Warns of lost fields, together with those that the class has lost before. Returns the cause and the fix.
     *
     * @param fields null stands for the content of a container
     */
    String lost(Type type, boolean writtenEmpty, List<? extends @Nullable StateField> fields) {
        Set<String> all = lostFields.computeIfAbsent(type, any -> new ConcurrentSkipListSet<>());
        boolean grown = all.addAll(fields.stream().map(PayloadProblems::name).toList());
        String reason = JsonFailures.loses(type, String.join(" and ", all), writtenEmpty);
        if (grown) {
            report(type, reason, true);
        }
        return reason;
    }

    /** Gives advice on a field that arrives changed, together with those of the class that have done so before. */
    void changed(Type type, @Nullable StateField field, Change change) {
        Map<String, Change> all = changedFields.computeIfAbsent(type, any -> new ConcurrentSkipListMap<>());
        if (all.putIfAbsent(name(field), change) == null) {
            String causes = all.entrySet().stream()
                    .map(each -> each.getKey() + " arrives changed, because " + each.getValue().cause)
                    .collect(Collectors.joining("; "));
            String fixes =
                    all.values().stream().map(each -> each.fix).distinct().collect(Collectors.joining(" "));
            advise(
                    type,
                    "When a " + type.getTypeName() + " is sent, " + causes + ".",
                    "If that is intended, nothing needs to be done. " + fixes);
        }
    }

    private static String name(@Nullable StateField state) {
        return state == null ? "its content" : "its field " + state.field().getName();
    }

    /**
     * Raises the problem of a type that loses state or cannot be read.
     *
     * @param reason the cause, a full stop, and the fix
     * @param warning false for advice: a sender's class that cannot be read is harmless if receivers declare another
     */
    void report(Type type, String reason, boolean warning) {
        String[] text = reason.split("\\. ", 2);
        String cause = "A payload does not survive serialization: " + text[0] + ".";
        if (warning) {
            Problem problem = ProblemCode.PAYLOAD_NOT_SERIALIZABLE.warning(type.getTypeName(), cause, text[1] + ".");
            problems().forEach(problems -> problems.raise(problem));
        } else {
            advise(type, cause, text[1] + ", unless the receivers declare another class.");
        }
    }

    /** Advice does not replace a warning. */
    void advise(Type type, String cause, String fix) {
        String name = type.getTypeName();
        Problem advice = ProblemCode.PAYLOAD_NOT_SERIALIZABLE.advice(name, cause, fix);
        problems()
                .filter(problems -> problems.snapshot().stream().noneMatch(known -> name.equals(known.subject())))
                .forEach(problems -> problems.raise(advice));
    }

    private Stream<Problems> problems() {
        return beans.getBeanProvider(BarrelP2p.class).stream().map(BarrelP2p::problems);
    }
}

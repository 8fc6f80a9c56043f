package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.spring.boot.internal.method.JsonShape.StateField;
import io.barrel.p2p.spring.boot.internal.support.JsonFailures;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** Raises one problem for each class that does not survive JSON. Texts never contain values. Any thread. */
final class PayloadProblems {

    private final BeanFactory beans;
    private final Map<Type, Set<String>> lostFields = new ConcurrentHashMap<>();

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
        boolean grown = all.addAll(fields.stream()
                .map(state -> state == null
                        ? "its content"
                        : "its field " + state.field().getName())
                .toList());
        String reason = JsonFailures.loses(type, String.join(" and ", all), writtenEmpty);
        if (grown) {
            report(type, reason, true);
        }
        return reason;
    }

    /**
     * Raises the problem of a type. Advice does not replace a warning.
     *
     * @param reason the cause, a full stop, and the fix
     * @param warning false for advice: a sender's class that cannot be read is harmless if receivers declare another
     */
    void report(Type type, String reason, boolean warning) {
        String name = type.getTypeName();
        String[] text = reason.split("\\. ", 2);
        String cause = "A payload does not survive serialization: " + text[0] + ".";
        ProblemCode code = ProblemCode.PAYLOAD_NOT_SERIALIZABLE;
        Problem problem = warning
                ? code.warning(name, cause, text[1] + ".")
                : code.advice(name, cause, text[1] + ", unless the receivers declare another class.");
        beans.getBeanProvider(BarrelP2p.class).stream()
                .map(BarrelP2p::problems)
                .filter(problems ->
                        warning || problems.snapshot().stream().noneMatch(known -> name.equals(known.subject())))
                .forEach(problems -> problems.raise(problem));
    }
}

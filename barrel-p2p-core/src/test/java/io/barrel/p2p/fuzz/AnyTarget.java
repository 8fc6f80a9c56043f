package io.barrel.p2p.fuzz;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All targets as one: the input chooses. A process per target takes longer to start than the short run gives it. */
class AnyTarget {

    /** Begins the line that reports the first input of a target. */
    static final String REACHED = "reached ";

    private static final List<FuzzTarget> TARGETS = FuzzTarget.all();

    private final Map<FuzzTarget, Object> instances = new HashMap<>();

    @FuzzTest
    void anyOfThem(FuzzedDataProvider data) throws ReflectiveOperationException {
        FuzzTarget target = data.pickValue(TARGETS);
        Object instance = instances.get(target);
        if (instance == null) {
            System.out.println(REACHED + target);
            Constructor<?> constructor = target.type().getDeclaredConstructor();
            constructor.setAccessible(true);
            instance = constructor.newInstance();
            instances.put(target, instance);
        }
        Method method = Arrays.stream(target.type().getDeclaredMethods())
                .filter(candidate -> candidate.getName().equals(target.method()))
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        boolean bytes = method.getParameterTypes()[0] == byte[].class;
        Object input = bytes ? data.consumeRemainingAsBytes() : data;
        try {
            method.invoke(instance, input);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("finding of " + target, e.getCause());
        }
    }
}

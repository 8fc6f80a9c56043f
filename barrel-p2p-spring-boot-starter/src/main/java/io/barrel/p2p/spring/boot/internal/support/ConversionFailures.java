package io.barrel.p2p.spring.boot.internal.support;

import io.barrel.p2p.internal.base.concurrent.Throwables;
import io.barrel.p2p.internal.base.text.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.ValueInstantiationException;

/** Reports where a conversion failed, the expected type and what is wrong with it, without the value. Any thread. */
public final class ConversionFailures {

    private static final boolean JACKSON =
            ClassUtils.isPresent("tools.jackson.databind.DatabindException", ConversionFailures.class.getClassLoader());

    private ConversionFailures() {}

    /** The failure as it may be logged: see {@link Redaction#of(Throwable)}. */
    public static Throwable redact(Throwable failure) {
        return Redaction.of(Throwables.printable(failure), ConversionFailures::details);
    }

    private static String details(Throwable failure) {
        if (failure instanceof BindException binding) {
            return " for " + binding.getTarget().getType() + " at " + binding.getName();
        }
        if (failure instanceof ConversionFailedException conversion) {
            return " for " + conversion.getTargetType().getName();
        }
        return JACKSON ? Json.details(failure) : "";
    }

    /** A separate class, because Jackson may be missing. */
    private static final class Json {

        static String details(Throwable failure) {
            if (!(failure instanceof JacksonException json)) {
                return "";
            }
            String cycle = JsonFailures.cycle(json).stream().map(Json::step).collect(Collectors.joining());
            if (!cycle.isEmpty()) {
                return " at $" + cycle + ": the objects form a cycle. Break it with @JsonIgnore or @JsonBackReference";
            }
            List<String> details = new ArrayList<>();
            Class<?> type = type(json);
            if (type != null) {
                details.add(" for " + type.getTypeName());
            }
            TokenStreamLocation location = json.getLocation();
            if (!json.getPath().isEmpty()) {
                details.add(" at $");
                json.getPath().forEach(step -> details.add(step(step)));
            } else if (location != null && location.getLineNr() > 0) {
                details.add(" at line " + location.getLineNr() + ", column " + location.getColumnNr());
            }
            JsonFailures.explain(json).ifPresent(reason -> details.add(": " + reason));
            return String.join("", details);
        }

        private static @Nullable Class<?> type(JacksonException failure) {
            if (failure instanceof InvalidDefinitionException invalid && invalid.getType() != null) {
                return invalid.getType().getRawClass();
            }
            if (failure instanceof ValueInstantiationException refused && refused.getType() != null) {
                return refused.getType().getRawClass();
            }
            return failure instanceof MismatchedInputException mismatch ? mismatch.getTargetType() : null;
        }

        /** Only the names of fields are shown. Others, such as the keys of a map, are part of the value. */
        private static String step(JacksonException.Reference step) {
            String name = step.getPropertyName();
            if (name == null) {
                return "[" + step.getIndex() + "]";
            }
            Object owner = step.from();
            boolean field = owner != null
                    && ReflectionUtils.findField(owner instanceof Class<?> type ? type : owner.getClass(), name)
                            != null;
            return field ? "." + name : ".*";
        }
    }
}

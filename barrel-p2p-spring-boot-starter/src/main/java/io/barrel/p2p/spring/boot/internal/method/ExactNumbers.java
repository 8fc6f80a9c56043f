package io.barrel.p2p.spring.boot.internal.method;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.ext.jdk8.OptionalDoubleDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalIntDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalLongDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;

/**
 * Refuses the numbers that Jackson would change to make them fit: 2.5 as an {@code int}, 200 as a {@code byte}, or
 * 16777217 as a {@code float}. Jackson's own switch would also refuse 2.0 as an {@code int}. Any thread.
 */
@SuppressWarnings("serial") // never serialized
final class ExactNumbers extends ValueDeserializerModifier {

    private static final Map<Class<?>, Target> TARGETS = Map.of(
            Byte.class, Target.BYTE,
            Short.class, Target.WHOLE,
            Integer.class, Target.WHOLE,
            Long.class, Target.WHOLE,
            AtomicInteger.class, Target.WHOLE,
            AtomicLong.class, Target.WHOLE,
            BigInteger.class, Target.BIG_INTEGER,
            Float.class, Target.FLOAT,
            Double.class, Target.DOUBLE);

    /** How many decimal digits a {@code float} always keeps. */
    private static final int FLOAT_DIGITS = 6;

    /** How many decimal digits a {@code double} always keeps. */
    private static final int DOUBLE_DIGITS = 15;

    private enum Target {
        BYTE,
        WHOLE,
        BIG_INTEGER,
        FLOAT,
        DOUBLE
    }

    private ExactNumbers() {}

    /** Jackson passes no optional number to a modifier. */
    static SimpleModule module() {
        return new SimpleModule("barrel-p2p-exact-numbers")
                .setDeserializerModifier(new ExactNumbers())
                .setDeserializers(new SimpleDeserializers(Map.of(
                        OptionalInt.class, checking(new OptionalIntDeserializer(), int.class),
                        OptionalLong.class, checking(new OptionalLongDeserializer(), long.class),
                        OptionalDouble.class, checking(new OptionalDoubleDeserializer(), double.class))));
    }

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
        return checking(deserializer, description.getBeanClass());
    }

    @Override
    public ValueDeserializer<?> modifyArrayDeserializer(
            DeserializationConfig config,
            ArrayType type,
            BeanDescription.Supplier description,
            ValueDeserializer<?> deserializer) {
        Class<?> element = type.getContentType().getRawClass();
        return element.isPrimitive() ? checking(deserializer, element) : deserializer;
    }

    /** A deserializer of the application decides by itself. */
    private static ValueDeserializer<?> checking(ValueDeserializer<?> deserializer, Class<?> number) {
        Target target = TARGETS.get(ClassUtils.resolvePrimitiveIfNecessary(number));
        return target != null && deserializer.getClass().getName().startsWith("tools.jackson.databind.")
                ? new Checking(deserializer, number, target)
                : deserializer;
    }

    /** Jackson checks the range of whole numbers, except that it takes a byte as unsigned too. */
    private static boolean fits(JsonParser json, Target target) {
        boolean fraction = json.hasToken(JsonToken.VALUE_NUMBER_FLOAT);
        if (!fraction && !json.hasToken(JsonToken.VALUE_NUMBER_INT)) {
            return true;
        }
        return switch (target) {
            case BYTE -> (!fraction || isWholeDouble(json.getString())) && json.getIntValue() <= Byte.MAX_VALUE;
            case WHOLE -> !fraction || isWholeDouble(json.getString());
            case BIG_INTEGER -> !fraction || isWhole(new BigDecimal(json.getString()));
            case FLOAT -> isShort(json.getString(), FLOAT_DIGITS) || isFloat(json.getString());
            case DOUBLE -> isShort(json.getString(), DOUBLE_DIGITS) || isDouble(json.getString());
        };
    }

    private static boolean isWhole(BigDecimal number) {
        return number.stripTrailingZeros().scale() <= 0;
    }

    /** Jackson converts such a number by way of a {@code double}. */
    private static boolean isWholeDouble(String text) {
        BigDecimal sent = new BigDecimal(text);
        double read = sent.doubleValue();
        return Math.abs(read) < 0x1p63 && isWhole(sent) && new BigDecimal(read).compareTo(sent) == 0;
    }

    private static boolean isShort(String text, int digits) {
        return text.length() <= digits && text.indexOf('E') < 0 && text.indexOf('e') < 0;
    }

    private static boolean isFloat(String text) {
        float read = Float.parseFloat(text);
        return Float.toString(read).equals(text) || keepsDigits(read, text);
    }

    private static boolean isDouble(String text) {
        double read = Double.parseDouble(text);
        return Double.toString(read).equals(text) || keepsDigits(read, text);
    }

    /** Whether a value is off by less than one in the last digit that was sent, as 19.99 is in a {@code float}. */
    private static boolean keepsDigits(double read, String text) {
        BigDecimal sent = new BigDecimal(text).stripTrailingZeros();
        if (read == 0 || Double.isInfinite(read)) {
            return sent.signum() == 0;
        }
        return new BigDecimal(read).subtract(sent).abs().compareTo(sent.ulp()) < 0;
    }

    private static final class Checking extends DelegatingDeserializer {

        private final Class<?> number;
        private final Target target;

        Checking(ValueDeserializer<?> deserializer, Class<?> number, Target target) {
            super(deserializer);
            this.number = number;
            this.target = target;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> deserializer) {
            return new Checking(deserializer, number, target);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            return super.deserialize(checked(json), context);
        }

        @Override
        public Object deserializeWithType(JsonParser json, DeserializationContext context, TypeDeserializer types) {
            return super.deserializeWithType(checked(json), context, types);
        }

        /** Checks the current number, or returns a parser that checks those of the current array. */
        private JsonParser checked(JsonParser json) {
            check(json);
            return !json.hasToken(JsonToken.START_ARRAY)
                    ? json
                    : new JsonParserDelegate(json) {
                        @Override
                        public @Nullable JsonToken nextToken() {
                            JsonToken token = json.nextToken();
                            check(json);
                            return token;
                        }
                    };
        }

        private void check(JsonParser json) {
            if (!fits(json, target)) {
                throw MismatchedInputException.from(json, number, "The number does not fit a " + number.getName());
            }
        }
    }
}

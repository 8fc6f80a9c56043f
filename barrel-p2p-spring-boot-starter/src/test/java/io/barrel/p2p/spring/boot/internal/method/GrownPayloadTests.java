package io.barrel.p2p.spring.boot.internal.method;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import java.nio.ByteBuffer;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.core.ParameterizedTypeReference;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/** Payloads of an older and of a newer release, read by the other. */
class GrownPayloadTests {

    private final JacksonPayloadConverter converter =
            new JacksonPayloadConverter(new JsonMapper(), new StaticListableBeanFactory());

    private @Nullable Object read(String json, ParameterizedTypeReference<?> type) {
        return converter.convert(UTF_8.encode(json), type.getType());
    }

    private <T> T read(String json, Class<T> type) {
        return type.cast(Objects.requireNonNull(converter.convert(UTF_8.encode(json), type)));
    }

    @Test
    void missingFieldGetsItsDefault() {
        assertThat(read("{}", Grown.class)).isEqualTo(new Grown(0, 0, false, '\0', null, Optional.empty(), null, null));
        assertThat(read("{\"pieces\":null,\"price\":null,\"sold\":null,\"shelf\":null}", Grown.class))
                .isEqualTo(read("{}", Grown.class));
        assertThat(read("{}", GrownBean.class).pieces).isEqualTo(7);
    }

    @ParameterizedTest
    @MethodSource("strict")
    void growthDoesNotDependOnTheApplicationsSettings(DeserializationFeature strict) {
        JacksonPayloadConverter converter = new JacksonPayloadConverter(
                JsonMapper.builder().enable(strict).build(), new StaticListableBeanFactory());

        assertThat(converter.convert(
                        UTF_8.encode("{\"item\":\"tea\",\"origin\":{\"country\":\"in\"},\"gone\":1}"), Price.class))
                .isEqualTo(new Price("tea", 0, null));
    }

    static Stream<DeserializationFeature> strict() {
        return Stream.of(
                DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                DeserializationFeature.FAIL_ON_IGNORED_PROPERTIES,
                DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
    }

    static Stream<Arguments> unknownValues() {
        String shapes = "[{\"type\":\"square\",\"side\":{\"cm\":1}},{\"type\":\"circle\",\"radius\":2}]";
        return Stream.of(
                Arguments.of("{\"colour\":\"GREEN\"}", new ParameterizedTypeReference<Tin>() {}),
                Arguments.of("[\"GREEN\",\"RED\"]", new ParameterizedTypeReference<List<Colour>>() {}),
                Arguments.of("[\"GREEN\",\"RED\"]", new ParameterizedTypeReference<EnumSet<Colour>>() {}),
                Arguments.of("[\"GREEN\",\"RED\"]", new ParameterizedTypeReference<Colour[]>() {}),
                Arguments.of("{\"GREEN\":2}", new ParameterizedTypeReference<Map<Colour, Integer>>() {}),
                Arguments.of("{\"GREEN\":2}", new ParameterizedTypeReference<EnumMap<Colour, Integer>>() {}),
                Arguments.of("{\"a\":[\"GREEN\"]}", new ParameterizedTypeReference<Map<String, List<Colour>>>() {}),
                Arguments.of("{\"HUGE\":2,\"OTHER\":1}", new ParameterizedTypeReference<Map<Size, Integer>>() {}),
                Arguments.of("[0,10]", new ParameterizedTypeReference<List<Code>>() {}),
                Arguments.of("[\"d\",\"c\"]", new ParameterizedTypeReference<List<Way>>() {}),
                Arguments.of(shapes, new ParameterizedTypeReference<List<Shape>>() {}),
                Arguments.of("{\"shape\":{\"type\":\"square\"}}", new ParameterizedTypeReference<Drawing>() {}),
                Arguments.of("{\"first\":{\"moo\":1}}", new ParameterizedTypeReference<Pair>() {}),
                Arguments.of("{\"all\":" + shapes + "}", new ParameterizedTypeReference<Mixed>() {}));
    }

    @ParameterizedTest
    @MethodSource("unknownValues")
    void unknownEnumValueOrSubtypeIsRefusedWhateverTheSettings(String json, ParameterizedTypeReference<?> type) {
        JacksonPayloadConverter lenient = converter(JsonMapper.builder()
                .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                .disable(DeserializationFeature.FAIL_ON_INVALID_SUBTYPE));

        assertThatThrownBy(() -> read(json, type)).isInstanceOf(JacksonException.class);
        assertThatThrownBy(() -> lenient.convert(UTF_8.encode(json), type.getType()))
                .isInstanceOf(JacksonException.class);
    }

    private static JacksonPayloadConverter converter(JsonMapper.Builder mapper) {
        return new JacksonPayloadConverter(mapper.build(), new StaticListableBeanFactory());
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, defaultImpl = OtherTool.class)
    sealed interface Tool {}

    record OtherTool() implements Tool {}

    record Defaults(
            Size size,
            List<Size> sizes,
            Tool tool,

            @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL) @Nullable
            Colour colour) {}

    @Test
    void annotationsForDefaultsApply() {
        String json = "{\"size\":\"HUGE\",\"sizes\":[\"HUGE\"],\"tool\":{\"@type\":\"Saw\"},\"colour\":\"GREEN\"}";

        assertThat(read(json, Defaults.class))
                .isEqualTo(new Defaults(Size.OTHER, List.of(Size.OTHER), new OtherTool(), null));
    }

    @Test
    void propertyOfAnExceptionIsReadWithoutUnknownValues() {
        assertThat(converter.convertPart(UTF_8.encode("\"GREEN\""), Colour.class))
                .isNull();
        assertThat(converter.convertPart(UTF_8.encode("{\"colours\":[\"GREEN\",\"RED\"],\"notes\":[]}"), Palette.class))
                .isEqualTo(new Palette(List.of(Colour.RED), List.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.5                     | int
            2.5                     | java.lang.Long
            2.5                     | short
            2.5                     | java.math.BigInteger
            2.5                     | java.util.OptionalInt
            2.5                     | java.util.concurrent.atomic.AtomicLong
            [1,2.5]                 | int[]
            [1,2.5]                 | java.lang.Integer[]
            3000000000              | int
            3.0E9                   | int
            40000                   | short
            40000.0                 | short
            200                     | byte
            [200]                   | byte[]
            9007199254740993.0      | long
            1e999999999             | long
            16777217                | float
            1234567.89              | float
            1e40                    | float
            [1e-60]                 | float[]
            9007199254740993        | double
            12345678901234567.89    | double
            1e400                   | double
            """)
    void numberThatDoesNotFitIsRefused(String json, Class<?> type) {
        assertThatThrownBy(() -> converter.convert(UTF_8.encode(json), type)).isInstanceOf(JacksonException.class);
    }

    @Test
    void numberThatDoesNotFitIsRefusedAfterJacksonHasBufferedIt() {
        assertThatThrownBy(() -> read("{\"radius\":2.5,\"type\":\"circle\"}", Shape.class))
                .isInstanceOf(JacksonException.class);
        assertThat(read("{\"radius\":2.0,\"type\":\"circle\"}", Shape.class)).isEqualTo(new Circle(2));
    }

    static Stream<Arguments> fittingNumbers() {
        return Stream.of(
                Arguments.of("2.0", 2),
                Arguments.of("1.0E10", 10_000_000_000L),
                Arguments.of("-128", Byte.MIN_VALUE),
                Arguments.of("[1,2.00]", new int[] {1, 2}),
                Arguments.of("19.99", 19.99f),
                Arguments.of("19.9900000000", 19.99f),
                Arguments.of("-0.0", -0.0),
                Arguments.of("\"NaN\"", Double.NaN),
                Arguments.of("2.82879384806159E17", (double) 282_879_384_806_159_008L),
                Arguments.of("2.82879384806159008E17", (double) 282_879_384_806_159_008L));
    }

    @ParameterizedTest
    @MethodSource("fittingNumbers")
    void numberThatFitsIsRead(String json, Object expected) {
        assertThat(read(json, expected.getClass())).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyFloatAndDoubleIsReadAsItself(boolean fastWriter) {
        JacksonPayloadConverter sender =
                converter(JsonMapper.builder().configure(StreamWriteFeature.USE_FAST_DOUBLE_WRITER, fastWriter));
        Random random = new Random(1);
        double[] doubles =
                random.longs(2_000).mapToDouble(Double::longBitsToDouble).toArray();
        List<Float> floats = random.ints(2_000).mapToObj(Float::intBitsToFloat).toList();

        assertThat(converter.convert(sender.write(doubles, double[].class), double[].class))
                .isEqualTo(doubles);
        assertThat(converter.convert(sender.write(floats, List.class), Float[].class))
                .isEqualTo(floats.toArray(Float[]::new));
    }

    record Visit(ZonedDateTime zoned, OffsetDateTime offset) {}

    @Test
    void timeKeepsItsOffsetAndItsBytes() {
        ZonedDateTime berlin = ZonedDateTime.parse("2030-03-01T00:30+01:00[Europe/Berlin]");
        Visit sent = new Visit(berlin, berlin.toOffsetDateTime());
        ByteBuffer json = converter.write(sent, Visit.class);

        assertThat(json).isEqualTo(ByteBuffer.wrap(JsonMapper.shared().writeValueAsBytes(sent)));
        assertThat(converter.convert(json, Visit.class))
                .isEqualTo(new Visit(berlin.withFixedOffsetZone(), sent.offset()));
    }

    @Test
    void timeGetsTheZoneOfTheMapperOnlyIfItsOffsetFits() {
        JacksonPayloadConverter inBerlin =
                converter(JsonMapper.builder().defaultTimeZone(TimeZone.getTimeZone("Europe/Berlin")));

        assertThat(inBerlin.convert(UTF_8.encode("\"2030-03-01T00:30+01:00\""), ZonedDateTime.class))
                .hasToString("2030-03-01T00:30+01:00[Europe/Berlin]");
        assertThat(inBerlin.convert(UTF_8.encode("\"2030-03-01T00:30+09:00\""), ZonedDateTime.class))
                .hasToString("2030-03-01T00:30+09:00");
    }

    @Test
    void missingListIsEmptyWhereTheFieldSaysSo() {
        assertThat(read("{}", new ParameterizedTypeReference<Tagged>() {})).isEqualTo(new Tagged(List.of()));
    }

    @Test
    void nullsStayWhereEverythingIsKnown() {
        assertThat(read("[\"RED\",null]", new ParameterizedTypeReference<List<Colour>>() {}))
                .isEqualTo(Arrays.asList(Colour.RED, null));
        assertThat(read("{\"a\":null}", new ParameterizedTypeReference<Map<String, Shape>>() {}))
                .isEqualTo(Collections.singletonMap("a", null));
    }

    static Stream<Arguments> refused() {
        return Stream.of(
                Arguments.of(
                        "\"GREEN\"",
                        Colour.class,
                        "\"GREEN\": not one of the values accepted for Enum class: [RED, BLUE]"),
                Arguments.of("{\"type\":\"square\"}", Shape.class, "'square' as a subtype of"),
                Arguments.of("{\"moo\":1}", Animal.class, "Cannot deduce unique subtype"),
                Arguments.of("{\"radius\":2}", Shape.class, "missing type id property 'type'"),
                Arguments.of("[{\"radius\":2}]", Shape[].class, "missing type id property 'type'"),
                Arguments.of("{}", Required.class, "Missing required creator property 'item'"),
                Arguments.of("null", int.class, "type `int`"),
                Arguments.of("", Tin.class, "end-of-input"),
                Arguments.of("{\"colour\":", Tin.class, "end-of-input"));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void valueWithoutAFallbackIsRefusedWithTheReason(String json, Class<?> type, String reason) {
        ByteBuffer payload = UTF_8.encode(json);

        assertThatThrownBy(() -> converter.convert(payload, type))
                .isInstanceOf(JacksonException.class)
                .hasMessageContaining(reason);
    }

    @JsonIgnoreProperties("gone")
    record Price(String item, int cents, @Nullable String currency) {}

    record Grown(
            int pieces,
            double price,
            boolean sold,
            char shelf,
            @Nullable String text,
            Optional<String> note,
            @Nullable List<String> tags,
            @Nullable Integer limit) {}

    static class GrownBean {

        public int pieces = 7;
    }

    enum Colour {
        RED,
        BLUE
    }

    enum Size {
        SMALL,
        @JsonEnumDefaultValue
        OTHER
    }

    enum Code {
        OPEN(10),
        CLOSED(20);

        private final int number;

        Code(int number) {
            this.number = number;
        }

        @JsonValue
        int number() {
            return number;
        }
    }

    enum Way {
        CAR,
        SHIP;

        @JsonCreator
        static Way of(String letter) {
            return Stream.of(values())
                    .filter(way -> way.name().toLowerCase(Locale.ROOT).startsWith(letter))
                    .findFirst()
                    .orElseThrow();
        }
    }

    record Tin(@Nullable Colour colour) {}

    /** Takes no null among its colours. */
    record Palette(List<Colour> colours, List<@Nullable String> notes) {

        Palette {
            colours = List.copyOf(colours);
        }
    }

    record Tagged(@JsonSetter(nulls = Nulls.AS_EMPTY) List<String> tags) {

        Tagged {
            tags = List.copyOf(tags);
        }
    }

    record Required(@JsonProperty(required = true) String item) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
    interface Shape {}

    record Circle(int radius) implements Shape {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION)
    sealed interface Animal {}

    record Cat(int meow) implements Animal {}

    record Dog(int bark) implements Animal {}

    record Pair(@Nullable Animal first, Animal second) {}

    /** Declares itself what may be in the list. */
    record Mixed(
            @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
            @JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
            List<Object> all) {}

    record Drawing(@Nullable Shape shape, List<Shape> shapes) {}
}

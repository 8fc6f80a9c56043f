package io.barrel.p2p.spring.boot.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Calls, results, messages and broadcasts where the application's mapper has settings of its own. */
class MapperSettingsTests {

    private static final Order ORDER = new Order(
            "tea, \"green\" 茶",
            2,
            3_000_000_000L,
            Double.NaN,
            true,
            new BigDecimal("1.50"),
            Size.SMALL,
            Set.of(Size.LARGE),
            Map.of(Size.SMALL, 1),
            Instant.parse("2026-01-02T03:04:05.123Z"),
            LocalDate.of(2026, 1, 2),
            Duration.ofMillis(1500),
            Optional.of("soon"),
            null,
            new UUID(1, 2),
            List.of("one"),
            List.of(new Card(7)),
            new Customer("Ada"));

    private static final ServiceMethod PUT = ServiceContract.ofClient("a client", Orders.class)
            .methods()
            .values()
            .iterator()
            .next();

    private static final JsonMapper PLAIN = new JsonMapper();

    private static final JsonMapper WRAPPING = JsonMapper.builder()
            .enable(SerializationFeature.WRAP_ROOT_VALUE)
            .enable(DeserializationFeature.UNWRAP_ROOT_VALUE)
            .build();

    static Stream<Setting> settings() {
        return Stream.of(
                        toggled(
                                SerializationFeature.values(),
                                SerializationFeature::enabledByDefault,
                                JsonMapper.Builder::configure),
                        toggled(
                                DeserializationFeature.values(),
                                DeserializationFeature::enabledByDefault,
                                JsonMapper.Builder::configure),
                        toggled(MapperFeature.values(), MapperFeature::enabledByDefault, JsonMapper.Builder::configure),
                        toggled(EnumFeature.values(), EnumFeature::enabledByDefault, JsonMapper.Builder::configure),
                        toggled(
                                DateTimeFeature.values(),
                                DateTimeFeature::enabledByDefault,
                                JsonMapper.Builder::configure),
                        toggled(
                                JsonNodeFeature.values(),
                                JsonNodeFeature::enabledByDefault,
                                JsonMapper.Builder::configure),
                        toggled(
                                StreamReadFeature.values(),
                                StreamReadFeature::enabledByDefault,
                                JsonMapper.Builder::configure),
                        toggled(
                                StreamWriteFeature.values(),
                                StreamWriteFeature::enabledByDefault,
                                JsonMapper.Builder::configure),
                        toggled(
                                JsonReadFeature.values(),
                                JsonReadFeature::enabledByDefault,
                                JsonMapper.Builder::configure),
                        toggled(
                                JsonWriteFeature.values(),
                                JsonWriteFeature::enabledByDefault,
                                JsonMapper.Builder::configure))
                .flatMap(each -> each)
                .filter(setting -> !setting.name().equals(MapperFeature.USE_ANNOTATIONS.name()));
    }

    private static <F extends Enum<F>> Stream<Setting> toggled(F[] features, Predicate<F> on, Configure<F> configure) {
        return Stream.of(features)
                .map(feature ->
                        new Setting(feature.name(), builder -> configure.apply(builder, feature, !on.test(feature))));
    }

    @ParameterizedTest
    @MethodSource("settings")
    @Tag("long")
    void everySettingMayDifferBetweenCallerAndService(Setting setting) throws Exception {
        JsonMapper set = setting.mapper();

        requireUnderstood(set, PLAIN);
        requireUnderstood(PLAIN, set);
        requireUnderstood(set, set);
    }

    private static void requireUnderstood(JsonMapper caller, JsonMapper called) throws Exception {
        JsonCalls client = new JsonCalls(caller, new DefaultListableBeanFactory());
        JsonCalls service = new JsonCalls(called, new DefaultListableBeanFactory());
        List<Order> more = List.of(ORDER);

        JsonCalls.Call call = CallEnvelope.read(client.call(PUT, new Object[] {ORDER, more}));
        assertThat(call.method()).isEqualTo("put");
        assertThat(service.argument(call, 0, PUT.parameters().get(0))).isEqualTo(ORDER);
        assertThat(service.argument(call, 1, PUT.parameters().get(1))).isEqualTo(more);
        ByteBuffer result = service.result(more, PUT.returned().type());
        assertThat(client.result(result, PUT.returned().type())).isEqualTo(more);

        ByteBuffer payload =
                new JacksonPayloadConverter(caller, new StaticListableBeanFactory()).write(ORDER, Order.class);
        assertThat(new JacksonPayloadConverter(called, new StaticListableBeanFactory()).convert(payload, Order.class))
                .isEqualTo(ORDER);
    }

    static Stream<Setting> settingsOfReaders() {
        return Stream.concat(
                settings(),
                Stream.of(
                        new Setting(
                                "Nulls.FAIL",
                                builder -> builder.changeDefaultNullHandling(
                                        nulls -> JsonSetter.Value.forValueNulls(Nulls.FAIL, Nulls.FAIL))),
                        new Setting("configureForJackson2", JsonMapper.Builder::configureForJackson2)));
    }

    @ParameterizedTest
    @MethodSource("settingsOfReaders")
    void payloadsGrowWhateverTheSetting(Setting setting) {
        JacksonPayloadConverter converter =
                new JacksonPayloadConverter(setting.mapper(), new StaticListableBeanFactory());

        assertThat(converter.convert(UTF_8.encode("{\"item\":\"tea\",\"origin\":{\"country\":\"in\"}}"), Parcel.class))
                .isEqualTo(new Parcel("tea", 0, null, null, null));
        assertThatExceptionOfType(JacksonException.class)
                .isThrownBy(() -> converter.convert(UTF_8.encode("{\"sizes\":[\"HUGE\",\"SMALL\"]}"), Parcel.class));
        assertThatExceptionOfType(JacksonException.class)
                .isThrownBy(
                        () -> converter.convert(UTF_8.encode("{\"payments\":[{\"type\":\"cash\"}]}"), Parcel.class));
    }

    @Test
    void onlyPayloadsWithAnnotationsNeedAnnotations() throws Exception {
        JsonMapper mapper =
                JsonMapper.builder().disable(MapperFeature.USE_ANNOTATIONS).build();
        Customer customer = new Customer("Ada");

        JsonCalls.Call call = CallEnvelope.read(
                new JsonCalls(mapper, new DefaultListableBeanFactory()).call(PUT, new Object[] {customer, List.of()}));

        assertThat(new JsonCalls(PLAIN, new DefaultListableBeanFactory()).argument(call, 0, Customer.class))
                .isEqualTo(customer);
        assertThat(new JsonCalls(mapper, new DefaultListableBeanFactory()).argument(call, 0, Customer.class))
                .isEqualTo(customer);
    }

    @Test
    void payloadsFollowTheMapperAndTheEnvelopeDoesNot() throws PayloadException {
        JsonMapper mapper = JsonMapper.builder()
                .propertyNamingStrategy(PropertyNamingStrategies.UPPER_SNAKE_CASE)
                .changeDefaultPropertyInclusion(
                        inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_EMPTY))
                .enable(SerializationFeature.INDENT_OUTPUT)
                .enable(SerializationFeature.WRAP_ROOT_VALUE)
                .build();

        ByteBuffer call = new JsonCalls(mapper, new DefaultListableBeanFactory())
                .call(PUT, new Object[] {new Customer("Ada"), List.of()});

        assertThat(UTF_8.decode(call.duplicate()).toString().replaceAll("\\s", ""))
                .isEqualTo("{\"method\":\"put\",\"arguments\":[{\"FULL_NAME\":\"Ada\"},[]]}");
        assertThat(CallEnvelope.read(call).method()).isEqualTo("put");
    }

    @Test
    void namesOfTypesAreAroundPayloadsWhereTheMapperReadsThem() throws Exception {
        assertThat(UTF_8.decode(new JacksonPayloadConverter(WRAPPING, new StaticListableBeanFactory())
                                .write(new Card(7), Card.class))
                        .toString())
                .isEqualTo("{\"Card\":{\"type\":\"card\",\"number\":7}}");
        requireUnderstood(WRAPPING, WRAPPING);
    }

    static Stream<Arguments> valuesOfAnotherClassThanDeclared() {
        return Stream.of(
                Arguments.of(int.class, 3),
                Arguments.of(long.class, 3L),
                Arguments.of(short.class, (short) 3),
                Arguments.of(byte.class, (byte) 3),
                Arguments.of(double.class, 1.5),
                Arguments.of(float.class, 1.5f),
                Arguments.of(char.class, 'x'),
                Arguments.of(boolean.class, true),
                Arguments.of(Number.class, 3),
                Arguments.of(Object.class, "tea"),
                Arguments.of(CharSequence.class, "tea"),
                Arguments.of(ZoneId.class, ZoneId.of("Europe/Riga")),
                Arguments.of(Payment.class, new Card(7)),
                Arguments.of(Payment.class, null));
    }

    @ParameterizedTest
    @MethodSource("valuesOfAnotherClassThanDeclared")
    void wrappedResultIsReadAsItsDeclaredType(Class<?> declared, @Nullable Object value) {
        JsonCalls calls = new JsonCalls(WRAPPING, new DefaultListableBeanFactory());

        assertThat(calls.result(calls.result(value, declared), declared)).isEqualTo(value);
    }

    @Test
    void recordIsNotReadFromAWrappedResultOfAnotherName() {
        JsonCalls calls = new JsonCalls(WRAPPING, new DefaultListableBeanFactory());

        assertThatExceptionOfType(DatabindException.class)
                .isThrownBy(() -> calls.result(calls.result(new Customer("Ada"), Customer.class), Parcel.class));
    }

    record Setting(String name, UnaryOperator<JsonMapper.Builder> change) {

        JsonMapper mapper() {
            return change.apply(JsonMapper.builder()).build();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    interface Configure<F> {

        JsonMapper.Builder apply(JsonMapper.Builder builder, F feature, boolean on);
    }

    interface Orders {

        List<Order> put(Order order, List<Order> more);
    }

    public enum Size {
        SMALL,
        LARGE
    }

    public record Order(
            String item,
            int pieces,
            long number,
            double weight,
            boolean sent,
            BigDecimal price,
            Size size,
            Set<Size> sizes,
            Map<Size, Integer> bySize,
            Instant at,
            LocalDate day,
            Duration takes,
            Optional<String> note,
            @Nullable String remark,
            UUID id,
            List<String> tags,
            List<Payment> payments,
            Customer customer) {}

    public record Parcel(
            String item,
            int pieces,
            @Nullable Size size,
            @Nullable List<Size> sizes,
            @Nullable List<Payment> payments) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    public interface Payment {}

    public record Card(int number) implements Payment {}

    /** As classes were before there were records. */
    public static class Customer {

        private String fullName = "";

        public Customer() {}

        public Customer(String fullName) {
            this.fullName = fullName;
        }

        public String getFullName() {
            return fullName;
        }

        public void setFullName(String fullName) {
            this.fullName = fullName;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Customer customer && fullName.equals(customer.fullName);
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(fullName);
        }
    }
}

package io.barrel.p2p.spring.boot.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Holds the table of docs/how-to/grow-payloads.md to what payloads of two releases do. */
class GrowPayloadsPageTests {

    private static final Object REFUSED = new Object();

    private final JacksonPayloadConverter converter =
            new JacksonPayloadConverter(new JsonMapper(), new StaticListableBeanFactory());

    /**
     * A payload of one release that the other reads.
     *
     * @param change what the page says of the difference
     * @param written by the one
     * @param read by the other; what it is refused as, if that cannot be read
     */
    record Row(String change, Object written, Object read, Class<?> type) {

        static Row of(String change, Object written, Object read) {
            return new Row(change, written, read, read.getClass());
        }

        static Row refused(String change, Object written, Class<?> type) {
            return new Row(change, written, REFUSED, type);
        }
    }

    static Stream<Row> rows() {
        Item plain = new Item("tea");
        return Stream.of(
                Row.of("add a field", new MoreItem("tea", 1, true, "x", Optional.of("y")), plain),
                Row.of("add a field", plain, new MoreItem("tea", 0, false, null, Optional.empty())),
                Row.of("remove a field", plain, new MoreItem("tea", 0, false, null, Optional.empty())),
                Row.of("remove a field", new MoreItem("tea", 1, true, "x", Optional.of("y")), plain),
                Row.of("rename a field", new Named("tea"), new Item(null)),
                Row.of("rename a field", plain, new Named(null)),
                Row.of("rename a field", plain, new Aliased("tea")),
                Row.refused(
                        "add an enum value",
                        new NewSizes(NewSize.SMALL, NewSize.SMALL, List.of(NewSize.HUGE), Map.of()),
                        Sizes.class),
                Row.of(
                        "add an enum value",
                        new NewSizes(NewSize.SMALL, NewSize.HUGE, List.of(), Map.of()),
                        new Sizes(Size.SMALL, SizeOrOther.OTHER, Set.of(), Map.of())),
                Row.of(
                        "add an enum value",
                        new Sizes(Size.SMALL, SizeOrOther.SMALL, Set.of(Size.SMALL), Map.of(Size.SMALL, 1)),
                        new NewSizes(NewSize.SMALL, NewSize.SMALL, List.of(NewSize.SMALL), Map.of(NewSize.SMALL, 1))),
                Row.refused(
                        "add a `@JsonTypeInfo` subtype",
                        new NewPaid(new NewCard(7), List.of(new Cheque(1), new NewCard(7))),
                        Paid.class),
                Row.of(
                        "add a `@JsonTypeInfo` subtype",
                        new Paid(new Card(7), List.of(new Card(7))),
                        new NewPaid(new NewCard(7), List.of(new NewCard(7)))),
                Row.refused("allow decimals", new Decimal(2.5), Whole.class),
                Row.of("allow decimals", new Decimal(2), new Whole(2)),
                Row.of("allow decimals", new Whole(2), new Decimal(2)),
                Row.refused("widen a number", new Large(3_000_000_000L), Whole.class),
                Row.of("widen a number", new Large(3), new Whole(3)),
                Row.of("widen a number", new Whole(3), new Large(3)),
                Row.refused("turn a value into a list", new Items(List.of("tea")), Item.class),
                Row.of("turn a value into a list", plain, new Items(List.of("tea"))),
                Row.of("make a field required", new Required("tea", "fast"), plain),
                Row.refused("make a field required", plain, Required.class),
                Row.refused("change to an incompatible type", plain, Nested.class),
                Row.refused("change to an incompatible type", new Nested(new Whole(3)), Item.class));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void otherReleaseReadsWhatThePageSays(Row row) {
        var payload = converter.write(row.written(), row.written().getClass());

        if (row.read() == REFUSED) {
            assertThatThrownBy(() -> converter.convert(payload, row.type())).isInstanceOf(JacksonException.class);
        } else {
            assertThat(converter.convert(payload, row.type())).isEqualTo(row.read());
        }
    }

    @Test
    void everyRowOfThePageIsTried() throws IOException {
        assertThat(Page.of("how-to/grow-payloads.md").rows("Compatible changes"))
                .extracting(row -> row.get(0))
                .containsExactlyElementsOf(rows().map(Row::change).distinct().toList());
    }

    record Item(@Nullable String item) {}

    record MoreItem(
            String item, int pieces, boolean sold, @Nullable String text, Optional<String> note) {}

    record Named(@Nullable String name) {}

    record Aliased(@JsonAlias("item") String name) {}

    enum Size {
        SMALL
    }

    enum SizeOrOther {
        SMALL,
        @JsonEnumDefaultValue
        OTHER
    }

    enum NewSize {
        SMALL,
        HUGE
    }

    record Sizes(@Nullable Size one, SizeOrOther other, Set<Size> all, Map<Size, Integer> pieces) {}

    record NewSizes(NewSize one, NewSize other, List<NewSize> all, Map<NewSize, Integer> pieces) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    interface Payment {}

    record Card(int number) implements Payment {}

    record Paid(@Nullable Payment one, List<Payment> all) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({
        @JsonSubTypes.Type(value = NewCard.class, name = "card"),
        @JsonSubTypes.Type(value = Cheque.class, name = "cheque")
    })
    interface NewPayment {}

    record NewCard(int number) implements NewPayment {}

    record Cheque(int bank) implements NewPayment {}

    record NewPaid(NewPayment one, List<NewPayment> all) {}

    record Whole(int pieces) {}

    record Decimal(double pieces) {}

    record Large(long pieces) {}

    record Items(List<String> item) {}

    record Required(
            String item, @JsonProperty(required = true) String way) {}

    record Nested(Whole item) {}
}

package io.barrel.p2p.spring.boot.internal.method;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.core.ParameterizedTypeReference;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.deser.DeserializationContextExt;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.SerializationContextExt;

/** Payloads are read whatever becomes of Jackson's internals. */
@SuppressWarnings("serial")
class JacksonContextsTests {

    private static final Type BASKET =
            DeclaredTypes.resolve(new ParameterizedTypeReference<Basket<?>>() {}.getType(), Object.class);

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Pear.class))
    interface Fruit {}

    record Pear(int grams) implements Fruit {}

    static class Plum {
        int grams;
    }

    record Basket<T extends Fruit>(Set<String> labels, List<T> fruit) {}

    static class WithoutInternals extends JsonMapper {

        @Override
        public DeserializationContextExt _deserializationContext() {
            throw new NoSuchMethodError("_deserializationContext");
        }

        @Override
        public SerializationContextExt _serializationContext() {
            throw new NoSuchMethodError("_serializationContext");
        }
    }

    static class WithoutContext extends JsonFactory {

        @Override
        public JsonParser createParser(ObjectReadContext context, String content) {
            return super.createParser(ObjectReadContext.empty(), content);
        }
    }

    private static JacksonPayloadConverter converter(JsonMapper mapper) {
        return new JacksonPayloadConverter(mapper, new StaticListableBeanFactory());
    }

    private static Basket<?> read(JsonMapper mapper) {
        String json = "{\"labels\":[\"c\",\"a\",\"b\"],\"fruit\":[{\"@type\":\"Pear\",\"grams\":90}]}";
        return (Basket<?>) Objects.requireNonNull(converter(mapper).convert(UTF_8.encode(json), BASKET));
    }

    @Test
    void setsAndWildcardsAreReadWithoutTheInternalsOfTheMapper() {
        Basket<?> basket = read(new WithoutInternals());

        assertThat(basket.labels()).containsExactly("c", "a", "b");
        assertThat(basket.fruit()).isEqualTo(List.of(new Pear(90)));
    }

    @Test
    void classesAreCheckedWithoutTheInternalsOfTheMapper() {
        PayloadCheck check = converter(new WithoutInternals()).check();

        assertThat(check.refusalOfType(Plum.class, true)).get().asString().contains("its field grams");
    }

    @Test
    void withoutAContextASetIsAHashSetAndAWildcardIsAnObject() {
        Basket<?> basket = read(new JsonMapper(new WithoutContext()));

        assertThat(basket.labels()).isExactlyInstanceOf(HashSet.class).containsOnly("a", "b", "c");
        assertThat(basket.fruit()).isEqualTo(List.of(Map.of("@type", "Pear", "grams", 90)));
    }
}

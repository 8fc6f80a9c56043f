package io.barrel.p2p.spring.boot.internal.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.JsonView;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.util.AntPathMatcher;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.annotation.JsonPOJOBuilder;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

@SuppressWarnings({"unused", "NullAway", "FieldCanBeStatic", "JavaUtilDate", "ArrayRecordComponent"})
class PayloadCheckTests {

    private static final String SECRET = "hunter2";
    private static final JsonMapper MAPPER = new JsonMapper();

    private final Problems problems = new Problems(() -> 0);
    private final JacksonPayloadConverter converter = converter(MAPPER);

    static class Fluent {
        private String id;

        Fluent id(String value) {
            id = value;
            return this;
        }
    }

    static class Partial {
        public String id = "a";
        private String note;

        Partial(String note) {
            this.note = note;
        }

        Partial() {}

        String note() {
            return note;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Partial partial && id.equals(partial.id);
        }

        @Override
        public int hashCode() {
            return id.hashCode();
        }
    }

    /** As Lombok and Kotlin name the getter of such a field. */
    public static class Flag {
        public final String id;
        private final boolean isOn;

        public Flag(String id, boolean isOn) {
            this.id = id;
            this.isOn = isOn;
        }

        public boolean isOn() {
            return isOn;
        }
    }

    public static class FinalField {
        private final String id;

        public FinalField() {
            this(null);
        }

        public FinalField(String id) {
            this.id = id;
        }

        public FinalField(String id, int suffix) {
            this(id + suffix);
        }

        public String getId() {
            return id;
        }
    }

    static class Hidden {
        public String id = "a";
        int cents;
    }

    public static class TwoConstructors {
        public final String id;

        public TwoConstructors(String id) {
            this.id = id;
        }

        public TwoConstructors(String id, int cents) {
            this.id = id + cents;
        }
    }

    interface Rule {}

    record Above(int limit) implements Rule {}

    record Rules(List<Rule> rules) {}

    record Order(Map<String, List<Fluent>> lines) {}

    record Limits(Map<Above, String> byLimit) {}

    static class Keyed {
        private Map<Above, Thread> workers = Map.of(new Above(1), Thread.currentThread());
    }

    /** As Lombok's {@code @Data} with both constructors. */
    public static class Switch {
        private String id;
        private boolean isOn;

        public Switch() {}

        public Switch(String id, boolean isOn) {
            this.id = id;
            this.isOn = isOn;
        }

        public String getId() {
            return id;
        }

        public boolean isOn() {
            return isOn;
        }

        public void setOn(boolean on) {
            isOn = on;
        }
    }

    static class Cart {
        private final List<String> items = new ArrayList<>();

        public List<String> getItems() {
            return items;
        }
    }

    static class Logging {
        private final Logger log = LoggerFactory.getLogger(Logging.class);
    }

    record Envelope<T>(T content) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({@JsonSubTypes.Type(Paid.class), @JsonSubTypes.Type(Sent.class)})
    interface Event {}

    record Paid(int cents) implements Event {}

    record Sent(Fluent parcel) implements Event {}

    record History(List<Event> events) {}

    static class Marker {}

    @JsonIgnoreProperties("cached")
    static class Omitted {
        private transient String memo = SECRET;
        private String cached = SECRET;
        private final Object total$delegate = SECRET;

        @JsonIgnore
        private String hash = SECRET;

        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        private String password = SECRET;

        private boolean isNew;

        @JsonIgnore
        public boolean isNew() {
            return isNew;
        }
    }

    public static class Derived {
        private final String id;
        private final transient String upper;
        private final Object lock = new Object();
        private final String kind = "derived";
        private transient int hashCode;

        public Derived(String id) {
            this.id = id;
            this.upper = id.toUpperCase(Locale.ROOT);
        }

        public String getId() {
            return id;
        }

        String upper() {
            return upper;
        }

        public String getKind() {
            return kind;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Derived derived && id.equals(derived.id);
        }

        @Override
        public int hashCode() {
            hashCode = id.hashCode();
            return hashCode;
        }
    }

    static class Prefixed {
        private List<Marker> mItems;
        private ZonedDateTime mAt;

        public List<Marker> getItems() {
            return mItems;
        }

        public void setItems(List<Marker> items) {
            mItems = items;
        }

        public ZonedDateTime getAt() {
            return mAt;
        }

        public void setAt(ZonedDateTime at) {
            mAt = at;
        }

        public Rule getComputed() {
            return new Above(1);
        }
    }

    static class Sku {
        private final String code;

        @JsonCreator
        Sku(String code) {
            this.code = code;
        }

        @JsonValue
        String text() {
            return code;
        }
    }

    @JsonDeserialize(builder = Built.Builder.class)
    static final class Built {
        private final String id;

        private Built(String id) {
            this.id = id;
        }

        public String getId() {
            return id;
        }

        @JsonPOJOBuilder(withPrefix = "")
        static class Builder {
            private String id;

            public Builder id(String value) {
                id = value;
                return this;
            }

            public Built build() {
                return new Built(id);
            }
        }
    }

    static class Extensible {
        private final Map<String, Object> extra = new HashMap<>();

        @JsonAnyGetter
        Map<String, Object> any() {
            return extra;
        }

        @JsonAnySetter
        Extensible set(String name, Object value) {
            extra.put(name, value);
            return this;
        }
    }

    static class Tree {
        @JsonManagedReference
        public List<Tree> children = new ArrayList<>();

        @JsonBackReference
        public Tree parent;

        @JsonUnwrapped
        public Above limit = new Above(1);

        public Object label = "a";
    }

    record Refined(@JsonDeserialize(contentAs = Above.class) List<Rule> rules) {}

    record Common(
            Instant at,
            Duration delay,
            Date day,
            BigDecimal sum,
            UUID id,
            URI uri,
            TimeUnit unit,
            byte[] data,
            Optional<Above> limit,
            JsonNode tree,
            Number number) {}

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Basket(List<String> items) {
        Basket {
            items = List.copyOf(items);
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    static class Filter {
        public String name;
        private final long at = System.nanoTime();
    }

    static class Defaulted {
        private String title;
        public JsonNode details;

        public String getTitle() {
            return title == null ? "untitled" : title;
        }
    }

    record Shallow(@JsonIgnoreProperties("cents") Hidden content) {}

    record Account(
            @JsonProperty(access = JsonProperty.Access.READ_ONLY)
            Long id,

            String name) {}

    record Untyped(Map<String, Object> values) {}

    record Many(Set<Above> limits) {}

    @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
    static class Ring {
        public Ring next;

        Ring closed() {
            next = new Ring();
            next.next = this;
            return this;
        }
    }

    static class Link {
        public Object next;
    }

    private static Hidden hidden(int cents) {
        Hidden hidden = new Hidden();
        hidden.cents = cents;
        return hidden;
    }

    private JacksonPayloadConverter converter(JsonMapper mapper) {
        BarrelP2p node = mock();
        given(node.problems()).willReturn(problems);
        return new JacksonPayloadConverter(mapper, new StaticListableBeanFactory(Map.of("node", node)));
    }

    private static Fluent fluent() {
        return new Fluent().id(SECRET);
    }

    /** Its getters show something of the hidden fields, but not their values. */
    static class Summed {
        private final List<Integer> lines = new ArrayList<>();
        private long cents;
        private String note;
        public String id;

        public int getTotal() {
            return lines.size();
        }

        public boolean isFree() {
            return cents == 0;
        }

        public String getLabel() {
            return id + note;
        }
    }

    static class SetterOnly {
        private long cents;

        public void setCents(long cents) {
            this.cents = cents;
        }
    }

    static class Inheriting extends Hidden {}

    record Unwrapping(@JsonUnwrapped(prefix = "inner") Hidden content) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    static class AsArray extends Hidden {}

    static Stream<Arguments> lossyPayloads() {
        return Stream.of(
                arguments(fluent(), "$Fluent is written as {}, and loses the value of its field id"),
                arguments(new Fluent[] {fluent()}, "$Fluent is written as {}"),
                arguments(new Order(Map.of(SECRET, List.of(fluent()))), "$Fluent"),
                arguments(new History(List.of(new Paid(1), new Sent(fluent()))), "$Fluent"),
                arguments(new Keyed(), "its field workers"),
                arguments(new Partial(SECRET), "$Partial loses the value of its field note"),
                arguments(new Filter(), "its field at"),
                arguments(hidden(0), "its field cents"),
                arguments(new Inheriting(), "its field cents"),
                arguments(new SetterOnly(), "its field cents"),
                arguments(new Unwrapping(hidden(5)), "its field cents"),
                arguments(new AsArray(), "its field cents"),
                arguments(new Summed(), "its field cents and its field lines and its field note"));
    }

    @ParameterizedTest
    @MethodSource("lossyPayloads")
    void classThatLosesStateIsRefusedWhereItIsDeclared(Object payload, String reason) {
        Type type = ResolvableType.forClassWithGenerics(Optional.class, payload.getClass())
                .getType();

        assertThatExceptionOfType(InvalidMethodException.class)
                .isThrownBy(() -> converter.check().require("The method", type, true))
                .withMessageContainingAll("The method declares", reason, "transient");
    }

    @ParameterizedTest
    @MethodSource("lossyPayloads")
    void classThatLosesStateIsRefusedAtEveryCallAndDepth(Object payload, String reason) {
        TypedPayloads payloads = new TypedPayloads(converter, converter, "the payload");

        for (Object sent : List.of(payload, payload, Map.of(SECRET, List.of("a", new Envelope<>(payload))))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> payloads.of(sent))
                    .withMessageContainingAll(reason, "transient")
                    .withMessageNotContaining(SECRET);
        }
    }

    @Test
    void whatIsStoredOfAClassThatLosesStateStaysReadable() {
        assertThat(read("{\"id\":\"b\"}", Hidden.class)).extracting("id").isEqualTo("b");
    }

    @Test
    void propertyOfAnExceptionIsWrittenWithoutItsLostFields() {
        assertThat(converter.writePart(hidden(5), Hidden.class))
                .isEqualTo(StandardCharsets.UTF_8.encode("{\"id\":\"a\"}"));
    }

    @Test
    void classOfALibraryIsRefusedOnlyIfNothingOfItWouldBeStored() {
        Object unwritten = new AntPathMatcher();

        assertThat(converter.check().refusalOfType(AntPathMatcher.class, false)).isEmpty();
        assertThat(converter.check().refusalOfStored(unwritten))
                .get()
                .asString()
                .contains("is written as {}");
    }

    @Test
    void classInAJarBelongsToTheApplicationIfItHasItsDomain() {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        AutoConfigurationPackages.register(beans, "org.assertj.shop", "org.springframework.samples.shop");

        assertThat(Stream.of(
                        Hidden.class, InstanceOfAssertFactories.class, AntPathMatcher.class, Test.class, Date.class))
                .filteredOn(new ApplicationClasses(beans))
                .containsExactly(Hidden.class, InstanceOfAssertFactories.class);
    }

    static Stream<Arguments> unreadableTypes() {
        return Stream.of(
                arguments(TwoConstructors.class, "no usable constructor"),
                arguments(Limits.class, "Key deserializer"),
                arguments(Rules.class, "$Rule is an interface"),
                arguments(FinalField.class, "cannot set its field id"),
                arguments(Flag.class, "cannot set its field isOn"),
                arguments(Cart.class, "cannot set its field items"));
    }

    @ParameterizedTest
    @MethodSource("unreadableTypes")
    void receivedTypeThatJacksonCannotReadIsReported(Class<?> type, String reason) {
        converter
                .check()
                .require(
                        "The method",
                        ResolvableType.forClassWithGenerics(Envelope.class, type)
                                .getType(),
                        true);

        assertThat(problems.snapshot())
                .singleElement()
                .extracting(Problem::cause)
                .asString()
                .contains(reason);
    }

    @ParameterizedTest
    @ValueSource(classes = {TwoConstructors.class, Rules.class})
    void fixOfADefectNamesBothVersionsOfJackson(Class<?> type) {
        converter.check().require("The method", type, true);

        assertThat(problems.snapshot())
                .singleElement()
                .extracting(Problem::fix)
                .asString()
                .contains("Jackson 3", "Jackson 2");
    }

    static class Base {
        public String id = "a";
    }

    static class Wider extends Base {
        public String note = SECRET;
    }

    @Test
    void entryThatIsReadAsItsSuperclassIsReported() {
        assertThat(converter.check().refusalOfEntry(new Wider(), converter.write(new Wider(), Base.class), Base.class))
                .isEmpty();

        assertThat(problems.snapshot()).singleElement().asString().contains("$Wider is read as a");
    }

    record Tags(Set<String> names, Set<Long> ids) {}

    @Test
    void setArrivesInItsOrderUnlessTheMapperNamesAClass() {
        Tags sent = new Tags(new LinkedHashSet<>(List.of("c", "a", "b")), new LinkedHashSet<>(List.of(3L, 1L, 2L)));
        ByteBuffer json = converter.write(sent, Tags.class);

        Tags read = (Tags) converter.convert(json, Tags.class);

        assertThat(read.names()).containsExactly("c", "a", "b");
        assertThat(read.ids()).containsExactly(3L, 1L, 2L);
        assertThat(MAPPER.readValue("[]", Set.class).getClass()).isEqualTo(HashSet.class);
        Stream.of(TreeSet.class, HashSet.class).forEach(named -> {
            JsonMapper own = JsonMapper.builder()
                    .addModule(new SimpleModule().addAbstractTypeMapping(Set.class, named))
                    .build();
            assertThat(((Tags) converter(own).convert(json, Tags.class)).ids()).isExactlyInstanceOf(named);
        });
    }

    record RefinedSet(
            @JsonDeserialize(contentAs = Above.class) Set<Rule> rules) {}

    @Test
    void elementsOfASetAreReadAsItsAnnotationSays() {
        RefinedSet sent = new RefinedSet(Set.of(new Above(1)));

        assertThat(converter.convert(converter.write(sent, RefinedSet.class), RefinedSet.class))
                .isEqualTo(sent);
    }

    record Choice<T extends Enum<T>>(List<T> all) {}

    record Annotated<T extends Event>(T event, Rule rule) {}

    @Test
    void wildcardKeepsItsBoundBesideATypeThatCannotBeCreated() {
        Annotated<Paid> sent = new Annotated<>(new Paid(1), null);

        assertThat(converter.convert(
                        converter.write(sent, Annotated.class),
                        new ParameterizedTypeReference<Annotated<?>>() {}.getType()))
                .isEqualTo(sent);
    }

    record Branch<T extends Branch<?>>(List<T> children) {}

    @Test
    void wildcardMayBeBoundByItsOwnClass() {
        Type type = DeclaredTypes.resolve(new ParameterizedTypeReference<Branch<?>>() {}.getType(), Object.class);
        converter.check().require("The method", type, true);
        Branch<?> sent = new Branch<>(List.of(new Branch<>(List.of())));

        Object read = converter.convert(converter.write(sent, type), type);

        assertThat(read).hasToString("Branch[children=[{children=[]}]]");
        assertThat(problems.snapshot()).isEmpty();
    }

    record Page<T extends Rule>(List<T> items, int total) {}

    record Range<T extends Comparable<T>>(List<T> ends) {}

    @Test
    void wildcardWhoseBoundCannotBeCreatedIsReadAsAnObject() {
        Type page = DeclaredTypes.resolve(new ParameterizedTypeReference<Page<?>>() {}.getType(), Object.class);
        Type range = DeclaredTypes.resolve(new ParameterizedTypeReference<Range<?>>() {}.getType(), Object.class);
        converter.check().require("The method", page, true);
        converter.check().require("The method", range, true);

        assertThat(converter.convert(converter.write(new Page<>(List.of(new Above(1)), 7), Page.class), page))
                .hasToString("Page[items=[{limit=1}], total=7]");
        assertThat(converter.convert(converter.write(new Range<>(List.of(1, 2)), Range.class), range))
                .hasToString("Range[ends=[1, 2]]");
        assertThat(converter.convert(
                        converter.write(new Choice<>(List.of(TimeUnit.DAYS)), Choice.class),
                        declared(new ParameterizedTypeReference<Choice<?>>() {})))
                .hasToString("Choice[all=[DAYS]]");
        assertThat(problems.snapshot()).isEmpty();
    }

    private static Type declared(ParameterizedTypeReference<?> parameter) {
        return DeclaredTypes.resolve(parameter.getType(), Object.class);
    }

    static class Article {
        public long id = 1;
    }

    static final class Book extends Article {
        public String isbn = "3-16";
    }

    record Shelf<T extends Article>(List<T> articles) {}

    record Display<T extends Article>(T article) {}

    static final class Stand<T extends Article> {
        public T article;
    }

    static final class Window<T extends Article> {
        private T article;

        public void setArticle(T article) {
            this.article = article;
        }

        public T getArticle() {
            return article;
        }
    }

    record Ledger<T extends Event>(List<T> events) {}

    private @Nullable Object read(String json, Type type) {
        return converter.convert(ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8)), type);
    }

    @Test
    void wildcardKeepsTheFieldsOfASubclassThatTheJsonDoesNotName() {
        Type shelf = declared(new ParameterizedTypeReference<Shelf<?>>() {});
        Shelf<?> books = new Shelf<>(List.of(new Book()));

        assertThat(MAPPER.writeValueAsString(converter.convert(converter.write(books, shelf), shelf)))
                .isEqualTo(MAPPER.writeValueAsString(books));
        assertThat(problems.snapshot()).isEmpty();
    }

    @Test
    void wildcardIsReadAsItsBoundIfThatHasTypeInformation() {
        String paid = MAPPER.writeValueAsString(new Paid(1)).replace("}", ",\"added\":2}");

        assertThat(read("{\"events\":[" + paid + "]}", declared(new ParameterizedTypeReference<Ledger<?>>() {})))
                .isEqualTo(new Ledger<>(List.of(new Paid(1))));
    }

    @Test
    void unknownSubtypeIsNotReadAsAMapForAWildcard() {
        Type ledger = declared(new ParameterizedTypeReference<Ledger<?>>() {});

        assertThatExceptionOfType(DatabindException.class)
                .isThrownBy(() -> read("{\"events\":[{\"@type\":\"Refunded\"}]}", ledger));
    }

    static Stream<Type> holdersOfOneArticle() {
        return Stream.of(
                declared(new ParameterizedTypeReference<Display<?>>() {}),
                declared(new ParameterizedTypeReference<Stand<?>>() {}),
                declared(new ParameterizedTypeReference<Window<?>>() {}));
    }

    @ParameterizedTest
    @MethodSource("holdersOfOneArticle")
    void wildcardIsReadAsItsBoundIfTheClassCannotHoldAMap(Type holder) {
        assertThat(read("{\"article\":{\"id\":1,\"isbn\":\"3-16\"}}", holder))
                .extracting("article")
                .isInstanceOf(Article.class);
        assertThatExceptionOfType(DatabindException.class)
                .isThrownBy(() -> read("{\"article\":{\"id\":\"one\"}}", holder))
                .withMessageContaining("long");
    }

    @Test
    void wildcardInTheTypeOfAMapOrAReplyIsAlwaysReadAsItsBound() {
        assertThat(read(
                        "{\"articles\":[{\"id\":1,\"isbn\":\"3-16\"}]}",
                        new ParameterizedTypeReference<Shelf<?>>() {}.getType()))
                .extracting("articles", InstanceOfAssertFactories.LIST)
                .hasOnlyElementsOfType(Article.class);
        assertThatExceptionOfType(DatabindException.class)
                .isThrownBy(() ->
                        read("{\"items\":[{\"limit\":1}]}", new ParameterizedTypeReference<Page<?>>() {}.getType()));
    }

    static class Renamed {
        private long cents;
        private Date created = new Date(0);

        public long getAmount() {
            return cents();
        }

        long cents() {
            return cents;
        }

        public Instant getCreatedAt() {
            return created.toInstant();
        }
    }

    static class Combined {
        private String first = "a";
        private String last = "b";

        public String getName() {
            return first + " " + last;
        }

        public void setName(String name) {
            first = name.split(" ", 2)[0];
            last = name.split(" ", 2)[1];
        }
    }

    static class IgnoredAtAccessors {
        private String mToken;
        private String hash;

        @JsonIgnore
        public String getToken() {
            return mToken;
        }

        @JsonIgnore
        public void setHash(String hash) {
            this.hash = hash;
        }
    }

    static class Viewed {
        @JsonView(Marker.class)
        public String id = "a";
    }

    @JsonIncludeProperties("id")
    static class Included extends Hidden {}

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    static class Snake {
        private String firstName = "a";

        @JsonProperty("surname")
        private String lastName = "b";

        public String getFirstName() {
            return firstName;
        }
    }

    record AsText(
            @JsonSerialize(using = ToStringSerializer.class) Hidden one,

            @JsonSerialize(contentUsing = ToStringSerializer.class)
            List<Hidden> all,

            @JsonSerialize(contentUsing = ToStringSerializer.class)
            Optional<Hidden> maybe) {}

    record ShallowList(@JsonIgnoreProperties("cents") List<Hidden> all) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Transfer.class))
    abstract static class Booking {
        protected long cents;
    }

    static class Transfer extends Booking {
        public long getCents() {
            return cents;
        }
    }

    record Bookings(List<Booking> all) {}

    class Inner {
        public String id = String.valueOf(problems != null);
    }

    static Stream<Object> sentPayloads() {
        return Stream.of(
                new AsText(hidden(5), List.of(hidden(5)), Optional.of(hidden(5))),
                new PayloadCheckTests().new Inner(),
                new Renamed(),
                ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "sold"),
                MediaType.APPLICATION_JSON);
    }

    @ParameterizedTest
    @MethodSource("sentPayloads")
    void whatOnlyIsSentIsWrittenAsTheMapperWritesIt(Object payload) {
        converter.check().require("The method", payload.getClass(), false);

        assertThat(converter.write(payload, payload.getClass()))
                .isEqualTo(ByteBuffer.wrap(MAPPER.writeValueAsBytes(payload)));
    }

    static Stream<Object> completePayloads() {
        Derived derived = new Derived("a");
        assertThat(derived.hashCode()).isNotZero();
        Prefixed prefixed = new Prefixed();
        prefixed.setItems(List.of(new Marker()));
        prefixed.setAt(ZonedDateTime.parse("2025-03-01T00:30+01:00[Europe/Berlin]"));
        Tree tree = new Tree();
        tree.children.add(new Tree());
        tree.children.get(0).parent = tree;
        return Stream.of(
                new Combined(),
                new IgnoredAtAccessors(),
                new Viewed(),
                new Included(),
                new Snake(),
                new ShallowList(List.of(hidden(5))),
                new Bookings(List.of(new Transfer())),
                new Marker(),
                new Logging(),
                new Switch("a", true),
                new Omitted(),
                derived,
                prefixed,
                tree,
                new Sku("a"),
                new Account(null, "ann"),
                new Shallow(hidden(5)),
                new Untyped(Map.of(
                        "sum",
                        new BigDecimal("2.50"),
                        "at",
                        Instant.EPOCH,
                        "id",
                        7L,
                        "limit",
                        new Above(1),
                        "ids",
                        Set.of(1L, 2L),
                        "byDay",
                        Map.of(TimeUnit.DAYS, new byte[1]))),
                new Many(IntStream.range(0, 5_000).mapToObj(Above::new).collect(Collectors.toUnmodifiableSet())),
                new Ring().closed(),
                new Defaulted(),
                new Built("a"),
                new Extensible().set("a", 1),
                new Refined(List.of(new Above(1))),
                new IllegalStateException("a"),
                new Common(
                        Instant.EPOCH,
                        Duration.ZERO,
                        new Date(),
                        BigDecimal.ONE,
                        UUID.randomUUID(),
                        URI.create("a:b"),
                        TimeUnit.DAYS,
                        new byte[1],
                        Optional.empty(),
                        MAPPER.readTree("[1]"),
                        1));
    }

    @ParameterizedTest
    @MethodSource("completePayloads")
    void whatSurvivesOrIsLeftOutOnPurposeIsNeitherRefusedNorReported(Object payload) {
        converter.check().require("The method", payload.getClass(), true);

        assertThat(converter.write(payload, payload.getClass()))
                .isEqualTo(ByteBuffer.wrap(MAPPER.writeValueAsBytes(payload)));
        assertThat(converter.check().refusalOfStored(payload)).isEmpty();
        assertThat(problems.snapshot()).isEmpty();
        assertThat(problems.advice()).isEmpty();
    }

    @Test
    void classThatOnlyItsSenderDeclaresGetsAdvice() {
        converter.check().require("The method", TwoConstructors.class, false);

        assertThat(problems.snapshot()).isEmpty();
        assertThat(problems.advice()).hasSize(1);
    }

    @Test
    void settingOfTheManualKeepsZones() {
        new ApplicationContextRunner()
                .withUserConfiguration(JacksonAutoConfiguration.class)
                .withPropertyValues("spring.jackson.datatype.datetime.write-dates-with-zone-id=true")
                .run(context -> {
                    JacksonPayloadConverter json = converter(context.getBean(JsonMapper.class));
                    ZonedDateTime tokyo = ZonedDateTime.parse("2027-03-01T08:00+09:00[Asia/Tokyo]");
                    for (Object time : List.of(tokyo, tokyo.toOffsetDateTime())) {
                        assertThat(json.convert(json.write(time, time.getClass()), time.getClass()))
                                .isEqualTo(time);
                    }
                });
    }

    @Test
    void valueThatCannotBeReadIsRefusedAlsoAfterOneThatCould() {
        Basket full = new Basket(List.of("tea"));
        Basket empty = new Basket(List.of());
        PayloadCheck check = converter.check();

        assertThat(check.refusalOfEntry(full, converter.write(full, Basket.class), Basket.class))
                .isEmpty();

        assertThat(check.refusalOfEntry(empty, converter.write(empty, Basket.class), Basket.class))
                .isPresent();
    }

    @Test
    void cycleIsNamed() {
        TypedPayloads payloads = new TypedPayloads(converter, converter, "the payload");
        Link link = new Link();

        link.next = Map.of(SECRET, List.of(link));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> payloads.of(link))
                .withMessageContaining(" at $.next.*[0]: the objects form a cycle");
        link.next = link;
        assertThatIllegalArgumentException()
                .isThrownBy(() -> payloads.of(link))
                .withMessageContaining(" at $.next: the objects form a cycle");
    }

    @Test
    void adviceDoesNotReplaceAWarning() {
        converter.check().require("The method", TwoConstructors.class, true);
        converter.check().require("The method", TwoConstructors.class, false);

        assertThat(problems.snapshot()).hasSize(1);
    }

    @Test
    void settingsOfTheMapperDecide() {
        JacksonPayloadConverter fields = converter(JsonMapper.builder()
                .changeDefaultVisibility(visibility -> visibility.withFieldVisibility(Visibility.ANY))
                .propertyNamingStrategy(PropertyNamingStrategies.UPPER_SNAKE_CASE)
                .build());

        JacksonPayloadConverter mixed = converter(
                JsonMapper.builder().addMixIn(Hidden.class, WithoutCents.class).build());
        JacksonPayloadConverter serialized = converter(JsonMapper.builder()
                .addModule(new SimpleModule().addSerializer(Fluent.class, ToStringSerializer.instance))
                .build());

        assertThat(fields.check().refusalOfType(Order.class, true)).isEmpty();
        assertThat(mixed.check().refusalOfType(Hidden.class, true)).isEmpty();
        assertThat(serialized.check().refusalOfType(Order.class, false)).isEmpty();
    }

    abstract static class WithoutCents {
        @JsonIgnore
        int cents;
    }
}

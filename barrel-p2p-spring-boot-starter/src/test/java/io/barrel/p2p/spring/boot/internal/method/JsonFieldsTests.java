package io.barrel.p2p.spring.boot.internal.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.Problems;
import java.beans.PropertyChangeSupport;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.Opcodes;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.json.JsonMapper;

/** Which fields make a class lose state, where it is received and where it is only sent. */
@SuppressWarnings({"unused", "NullAway", "FieldCanBeStatic", "serial", "UnnecessaryLambda", "EffectivelyPrivate"})
class JsonFieldsTests {

    private final Problems problems = new Problems(() -> 0);
    private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    private final JacksonPayloadConverter converter = new JacksonPayloadConverter(new JsonMapper(), beans);
    private final PayloadCheck check = converter.check();

    JsonFieldsTests() {
        BarrelP2p node = mock();
        given(node.problems()).willReturn(problems);
        beans.registerSingleton("node", node);
    }

    static class Price {
        private long cents;

        public long getAmount() {
            return cents;
        }
    }

    static class Invoice {
        private boolean isPaid;

        public boolean isPaid() {
            return isPaid;
        }
    }

    static class Euros {
        private long cents;

        @JsonIgnore
        public long getEuros() {
            return cents / 100;
        }
    }

    /** As Kotlin's backing property. */
    public static class Backed {
        public final String id;
        private final List<String> backing = new ArrayList<>();

        @JsonCreator
        public Backed(@JsonProperty("id") String id) {
            this.id = id;
        }

        public List<String> getItems() {
            return backing;
        }
    }

    /** As Kotlin's internal property. */
    public static class Internal {
        private final long cents;

        @JsonCreator
        public Internal(@JsonProperty("cents") long cents) {
            this.cents = cents;
        }

        public long getCents$shop() {
            return cents;
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Priced.class))
    interface Event {}

    record Priced(List<Price> prices) implements Event {}

    static Stream<Arguments> unrestored() {
        return Stream.of(
                arguments(Price.class, "cents"),
                arguments(Invoice.class, "isPaid"),
                arguments(Euros.class, "cents"),
                arguments(Backed.class, "backing"),
                arguments(Internal.class, "cents"),
                arguments(Event.class, "cents"));
    }

    @ParameterizedTest
    @MethodSource("unrestored")
    void fieldThatNothingRestoresIsRefusedOnlyWhereItIsReceived(Class<?> type, String field) {
        assertThat(check.refusalOfType(type, false)).isEmpty();
        assertThat(check.refusalOfType(type, true)).get().asString().contains("its field " + field, "transient");
    }

    @Test
    void objectWhoseOnlyGetterIsIgnoredIsNotStored() {
        assertThat(check.refusalOfStored(new Euros())).get().asString().contains("is written as {}");
    }

    public static class OtherParameter {
        private long cents;

        public OtherParameter(long amount, String currency) {
            this.cents = amount;
        }

        public long getValue() {
            return cents;
        }
    }

    static class Identified {
        public final UUID id = UUID.fromString("0-0-0-0-1");
    }

    static class Stamped {
        public final long at = System.nanoTime();
    }

    public static class Narrowing {
        public final String id;
        public final long cents;

        @JsonCreator
        public Narrowing(@JsonProperty("id") String id) {
            this(id, 0);
        }

        public Narrowing(String id, long cents) {
            this.id = id;
            this.cents = cents;
        }
    }

    abstract static class Typed {
        private final String eventType;

        Typed(String eventType) {
            this.eventType = eventType;
        }

        public String getType() {
            return eventType;
        }
    }

    public static class Drawing extends Typed {
        public Drawing() {
            super(UUID.randomUUID().toString());
        }
    }

    public static class Shipped extends Typed {
        public final List<String> carriers = List.of("post");
        private final BigDecimal vat = new BigDecimal("1.19");
        private final RoundingMode rounding = RoundingMode.HALF_UP;

        public Shipped() {
            super("shipped");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {OtherParameter.class, Identified.class, Stamped.class, Narrowing.class, Drawing.class})
    void fieldThatMayNotBeRestoredIsReported(Class<?> type) {
        assertThat(check.refusalOfType(type, true)).isEmpty();
        assertThat(problems.snapshot()).singleElement().asString().contains("cannot set its field");
    }

    static class Cart extends ArrayList<String> {
        private long cents;

        public long getCents() {
            return cents;
        }
    }

    static class Attributes extends HashMap<String, Object> {
        public long cents;
    }

    static Stream<Object> containersWithAField() {
        return Stream.of(new Cart(), new Attributes());
    }

    @ParameterizedTest
    @MethodSource("containersWithAField")
    void collectionWithAFieldOfItsOwnIsRefused(Object container) {
        assertThat(check.refusalOfType(container.getClass(), false))
                .get()
                .asString()
                .contains("its field cents");
        assertThatThrownBy(() -> converter.write(List.of(container), List.class))
                .hasMessageContainingAll("its field cents", "transient");
        assertThat(StandardCharsets.UTF_8
                        .decode(converter.writePart(container, container.getClass()))
                        .toString())
                .isIn("[]", "{}");
    }

    public static class Deriving {
        public final String id;
        private final String upper;
        private final Map<String, String> index = new HashMap<>();
        private final Supplier<String> kind = () -> "a";
        private String note;
        private int length;

        @JsonCreator
        public Deriving(@JsonProperty("id") String id) {
            this.id = id;
            this.upper = id.toUpperCase(Locale.ROOT);
            index.put(id, id);
        }

        public String getLabel() {
            return upper;
        }

        public Map<String, String> getById() {
            return index;
        }

        public String getType() {
            return kind.get();
        }

        public String getNote() {
            return note;
        }

        public void setNote(String note) {
            this.note = note;
            this.length = note.length();
        }

        public int getSize() {
            return length;
        }
    }

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    @JsonIgnoreProperties("memoText")
    static class Snake {
        private String memoText;
    }

    @JsonFilter("memos")
    static class Filtered {
        private String memo;
    }

    static class Tools {
        private final long serialVersionUID = 1L;
        private final int max = 10;
        private final DateTimeFormatter format = DateTimeFormatter.ISO_DATE;
        private final Pattern pattern = Pattern.compile("a");
        private final PropertyChangeSupport changes = new PropertyChangeSupport(this);

        Tools() {}

        Tools(int unused) {}
    }

    static class OnlyRead {
        private final Map<String, Object> extra = new HashMap<>();
        private String secret;

        @JsonAnySetter
        void set(String name, Object value) {
            extra.put(name, value);
        }

        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        public void setPassword(String password) {
            secret = password;
        }
    }

    static class Tags extends ArrayList<String> {
        private transient int memo;

        @JsonIgnore
        int limit;
    }

    static class Wrapping extends AbstractList<String> {
        private final List<String> elements = new ArrayList<>();

        @Override
        public String get(int index) {
            return elements.get(index);
        }

        @Override
        public int size() {
            return elements.size();
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Deriving.class,
                Shipped.class,
                Snake.class,
                Filtered.class,
                Tools.class,
                OnlyRead.class,
                Tags.class,
                Wrapping.class
            })
    void fieldThatIsDerivedOrLeftOutOrHoldsNoStateIsAccepted(Class<?> type) {
        assertThat(check.refusalOfType(type, true)).isEmpty();
        assertThat(problems.snapshot()).isEmpty();
    }

    static class Base {
        public String id = "a";
    }

    static class Wider extends Base {
        public long cents;
    }

    @Test
    void subclassThatIsWrittenForItsSuperclassIsReported() {
        converter.write(new Wider(), Object.class);
        assertThat(problems.snapshot()).isEmpty();

        ByteBuffer json = converter.write(new Wider(), Base.class);

        assertThat(converter.convert(json, Base.class)).isExactlyInstanceOf(Base.class);
        assertThat(problems.snapshot()).singleElement().asString().contains("$Wider is read as a");
    }

    @ParameterizedTest
    @CsvSource({
        "br.com.acme.shop, br.com.vendor.Dto, false",
        "uk.co.acme, uk.co.vendor.Dto, false",
        "br.com.acme.shop, br.com.acme.api.Dto, true",
        "de.acme.shop, de.acme.api.Dto, true",
        "org.packaged, shared.Dto, true"
    })
    void classInAJarIsOfTheApplicationByItsDomainOrItsJar(
            String home, String name, boolean own, @TempDir Path directory) throws Exception {
        ClassWriter file = new ClassWriter(0);
        file.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name.replace('.', '/'), null, "java/lang/Object", null);
        AutoConfigurationPackages.register(beans, home);

        try (URLClassLoader jar = jar(directory, name, file.toByteArray())) {
            assertThat(new ApplicationClasses(beans).test(jar.loadClass(name))).isEqualTo(own);
        }
    }

    @Test
    void plainStateThatAClassOfALibraryLosesIsReported(@TempDir Path directory) throws Exception {
        String name = ForeignPayload.class.getName();
        try (InputStream file =
                        ForeignPayload.class.getResourceAsStream(ClassUtils.getClassFileName(ForeignPayload.class));
                URLClassLoader jar = jar(directory, name, file.readAllBytes())) {
            assertThat(check.refusalOfType(jar.loadClass(name), true)).isEmpty();
        }

        assertThat(problems.snapshot())
                .singleElement()
                .asString()
                .contains("its field cents")
                .doesNotContain("hash");
    }

    /** A jar with one class and the package {@code org.packaged}. */
    private static URLClassLoader jar(Path directory, String name, byte[] file) throws IOException {
        Path jar = directory.resolve("library.jar");
        try (JarOutputStream entries = new JarOutputStream(Files.newOutputStream(jar))) {
            entries.putNextEntry(new JarEntry("org/packaged/"));
            entries.putNextEntry(new JarEntry(name.replace('.', '/') + ".class"));
            entries.write(file);
        }
        return new URLClassLoader(new URL[] {jar.toUri().toURL()}, null);
    }
}

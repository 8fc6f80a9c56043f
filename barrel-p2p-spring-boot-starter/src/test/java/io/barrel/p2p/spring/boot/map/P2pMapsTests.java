package io.barrel.p2p.spring.boot.map;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import io.barrel.testsupport.Seeds;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.util.Throwables;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.ParameterizedTypeReference;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** What {@code put} accepts, {@code get} returns. */
@ExtendWith(OutputCaptureExtension.class)
class P2pMapsTests {

    private static final String SECRET = "hunter2";
    private static final List<String> TEXTS =
            List.of("dark", "12345", "1.10", "1.1", "true", "null", "{\"a\":1}", "[x", "\"q\"", "a\\b\n", " ");

    /** How these releases read the sets of a key. */
    private static final JsonMapper RELEASE_6 = JsonMapper.shared();

    private static final JsonMapper RELEASE_7 = JsonMapper.builder()
            .addModule(new SimpleModule().addAbstractTypeMapping(Set.class, LinkedHashSet.class))
            .build();

    @AutoClose
    private static NodeApplication node;

    private static P2pMaps maps;

    interface Rule {}

    record Above(String limit) implements Rule {}

    record Page<T>(List<T> items) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Percent.class))
    interface Discount {}

    record Percent(int percent) implements Discount {}

    record Unlisted(String code) implements Discount {}

    record Seat(int row) {}

    record GrownSeat(@Nullable String hall, int row) {}

    record Marker() {}

    record Account(String name, @JsonIgnore @Nullable String hash) {}

    public static class Money {

        private final String amount;

        public Money(String amount, int scale) {
            this.amount = amount + scale;
        }

        public Money(String amount, boolean strict) {
            this.amount = amount + strict;
        }

        public String getAmount() {
            return amount;
        }
    }

    static class Limit {

        private String max = "";

        String max() {
            return max;
        }
    }

    public static class Animal {
        public String name = "rex";
    }

    public static class Dog extends Animal {
        public String breed = SECRET;
    }

    /** Writes {@code toString}, and reads only numbers. */
    static class Digits {

        @Bean
        PayloadWriter writer() {
            return (value, type) -> UTF_8.encode(String.valueOf(value));
        }

        @Bean
        PayloadConverter converter() {
            return (payload, type) -> Integer.valueOf(UTF_8.decode(payload).toString());
        }
    }

    @BeforeAll
    static void start(@TempDir Path data) {
        node = NodeApplication.start(WebApplicationType.NONE, List.of(), data);
        maps = node.context.getBean(P2pMaps.class);
    }

    private static void done(CompletionStage<Void> change) {
        assertThat(change.toCompletableFuture()).succeedsWithin(AWAIT_TIMEOUT);
    }

    private static ReplicatedMap<String, String> raw(String name) {
        return node.node().maps().map(name, MapFormat.TEXT, MapFormat.TEXT);
    }

    private static void refused(ThrowingCallable put, String... words) {
        assertThatIllegalArgumentException()
                .isThrownBy(put)
                .withMessageContaining("could not be read back")
                .withMessageContainingAll(words)
                .satisfies(e -> assertThat(Throwables.getStackTrace(e)).doesNotContain(SECRET));
    }

    @Test
    void interfaceWithoutTypeInformationIsRefusedAtAnyDepth() {
        Rule rule = new Above(SECRET);
        ReplicatedMap<String, Map<String, Page<Rule>>> nested =
                maps.map("nested", String.class, new ParameterizedTypeReference<>() {});
        done(nested.put("empty", Map.of("a", new Page<>(List.of()))));

        refused(() -> nested.put("k", Map.of(SECRET, new Page<>(List.of(rule)))), "$Rule", "@JsonTypeInfo");
        refused(() -> maps.map("rules", String.class, Rule.class).put("k", rule), "A value", "$Rule", "@JsonTypeInfo");
        assertThat(raw("nested").snapshot()).containsOnlyKeys("empty");
    }

    @Test
    void subtypeThatIsNotListedIsRefusedAlsoWhereItWouldBeLeftOut() {
        ReplicatedMap<String, List<Discount>> lists =
                maps.map("lists", String.class, new ParameterizedTypeReference<>() {});
        done(lists.put("k", List.of(new Percent(5))));

        refused(() -> lists.put("k", List.of(new Percent(6), new Unlisted(SECRET))), "$Discount", "@JsonSubTypes");
        refused(() -> maps.map("one", String.class, Discount.class).put("k", new Unlisted(SECRET)), "@JsonSubTypes");
        assertThat(lists.get("k")).contains(List.of(new Percent(5)));
    }

    @Test
    void classWithoutAUsableConstructorOrWithoutGettersIsRefused() {
        refused(() -> maps.map("money", String.class, Money.class).put("k", new Money(SECRET, 2)), "@JsonCreator");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> maps.map("limits", String.class, Limit.class))
                .withMessageContaining("$Limit is written as {}");
    }

    @Test
    void nullIsRefused() {
        @SuppressWarnings("NullAway")
        ThrowingCallable put =
                () -> maps.map("nulls", String.class, String.class).put("k", null);
        assertThatIllegalArgumentException().isThrownBy(put).withMessageContaining("must not be null");
    }

    record Slot(ZonedDateTime start) {}

    @Test
    void timeInAKeyStandsForItsInstantWhileAValueKeepsItsOffset() {
        OffsetDateTime berlin = OffsetDateTime.parse("2025-03-01T00:30+01:00");
        OffsetDateTime utc = berlin.withOffsetSameInstant(ZoneOffset.UTC);
        ReplicatedMap<OffsetDateTime, OffsetDateTime> times =
                maps.map("instants", OffsetDateTime.class, OffsetDateTime.class);
        ReplicatedMap<Slot, String> slots = maps.map("slots", Slot.class, String.class);

        done(times.put(berlin, berlin));
        done(slots.put(new Slot(berlin.toZonedDateTime()), "first"));
        done(slots.put(new Slot(utc.toZonedDateTime()), "second"));

        assertThat(times.get(utc)).map(OffsetDateTime::toString).contains("2025-03-01T00:30+01:00");
        assertThat(slots.snapshot()).containsExactly(Map.entry(new Slot(utc.toZonedDateTime()), "second"));
    }

    @Test
    void whatJsonChangesByDesignIsAcceptedWithoutAWarning(CapturedOutput output) {
        ZonedDateTime berlin = ZonedDateTime.parse("2025-03-01T00:30+01:00[Europe/Berlin]");
        ReplicatedMap<ZonedDateTime, ZonedDateTime> times = maps.map("times", ZonedDateTime.class, ZonedDateTime.class);
        ReplicatedMap<String, Optional<Seat>> optional =
                maps.map("optional", String.class, new ParameterizedTypeReference<>() {});
        done(times.put(berlin, berlin));
        done(optional.put("k", Optional.empty()));
        done(maps.map("markers", String.class, Marker.class).put("k", new Marker()));
        done(maps.map("accounts", String.class, Account.class).put("k", new Account("ann", "hash")));
        done(maps.map("objects", String.class, Object.class).put("k", new Seat(1)));

        assertThat(times.get(berlin).orElseThrow()).isEqualTo(berlin);
        assertThat(times.get(times.snapshot().keySet().iterator().next())).isPresent();
        assertThat(optional.get("k")).contains(Optional.empty());
        assertThat(output).doesNotContain("loses the value");
    }

    @Test
    void subclassThatComesBackAsItsBaseClassIsLoggedOnce(CapturedOutput output) {
        ReplicatedMap<String, List<Animal>> pets =
                maps.map("pets", String.class, new ParameterizedTypeReference<>() {});
        done(pets.put("a", List.of(new Dog())));
        done(pets.put("b", List.of(new Dog())));
        assertThat(pets.get("a").orElseThrow()).singleElement().isExactlyInstanceOf(Animal.class);
        assertThat(output).containsOnlyOnce("$Dog is read as a").doesNotContain(SECRET);
    }

    @Test
    void textStaysTextAmongObjectsAlsoForRelease2() {
        ReplicatedMap<String, Object> settings = maps.map("settings", String.class, Object.class);
        for (String text : TEXTS) {
            done(settings.put("k", text));
            assertThat(settings.get("k")).contains(text);
            assertThat(JsonMapper.shared().readValue(raw("settings").get("k").orElseThrow(), Object.class))
                    .isEqualTo(text);
        }
        done(settings.putAll(Map.of("k", "", "number", 5)));
        assertThat(settings.snapshot()).isEqualTo(Map.of("k", "", "number", 5));
    }

    @Test
    void valuesOfRelease2AmongObjectsReadAsBeforeOrAsText() {
        done(raw("old").putAll(Map.of("a", "12345", "b", "{\"a\":1}", "c", "\"q\"", "d", "dark", "e", "{cut")));
        assertThat(maps.map("old", String.class, Object.class).snapshot())
                .isEqualTo(Map.of("a", 12345, "b", Map.of("a", 1), "c", "q", "d", "dark"));
    }

    @Test
    void livePropertiesStayUnquoted() {
        done(maps.map("properties", String.class, Object.class).put("shop.theme", "dark"));
        assertThat(raw("properties").get("shop.theme")).contains("dark");
    }

    @Test
    void textKeysAmongObjectsKeepTheirBytes() {
        ReplicatedMap<Object, String> map = maps.map("mixed", Object.class, String.class);
        TEXTS.forEach(text -> done(map.put(text, text)));
        assertThat(raw("mixed").snapshot().keySet()).containsExactlyInAnyOrderElementsOf(TEXTS);
        assertThat(TEXTS).allMatch(text -> map.get(text).equals(Optional.of(text)));
        assertThat(map.snapshot()).containsKey("dark");

        map.snapshot().keySet().forEach(key -> done(map.remove(key)));
        assertThat(raw("mixed").snapshot()).isEmpty();
    }

    @Test
    void keyIsReadAndRemovedAfterItsClassHasGainedAField() {
        ReplicatedMap<Seat, String> before = maps.map("seats", Seat.class, String.class);
        ReplicatedMap<GrownSeat, String> after = maps.map("seats", GrownSeat.class, String.class);
        done(before.put(new Seat(1), "ann"));
        done(before.put(new Seat(2), "bob"));

        assertThat(after.get(new GrownSeat(null, 1))).contains("ann");
        assertThat(after.get(new GrownSeat("east", 1))).isEmpty();
        done(after.remove(new GrownSeat(null, 1)));
        done(after.put(new GrownSeat(null, 2), "cy"));
        assertThat(before.snapshot()).isEqualTo(Map.of(new Seat(2), "cy"));
        assertThat(before.get(new Seat(2))).contains("cy");
    }

    @Test
    void putWithoutANewFieldKeepsTheKeysThatHaveIt() {
        ReplicatedMap<GrownSeat, String> after = maps.map("halls", GrownSeat.class, String.class);
        ReplicatedMap<Seat, String> before = maps.map("halls", Seat.class, String.class);
        done(after.putAll(Map.of(new GrownSeat("east", 1), "ann", new GrownSeat("west", 1), "bob")));
        done(before.put(new Seat(1), "cy"));

        assertThat(before.snapshot()).isEqualTo(Map.of(new Seat(1), "cy"));
        assertThat(after.snapshot().values()).containsExactlyInAnyOrder("ann", "bob", "cy");
    }

    public static class Team {
        public Set<String> names = Set.of();
        public Object rate = 1;

        static Team of(String... names) {
            Team team = new Team();
            team.names = new LinkedHashSet<>(List.of(names));
            return team;
        }
    }

    @Test
    void keyWithoutEqualsIsOneKeyInEachOrderOfItsSetAndIsStoredAsWritten() {
        ReplicatedMap<Team, String> teams = maps.map("teams", Team.class, String.class);
        List<String> heard = new CopyOnWriteArrayList<>();
        teams.listen(Team.of("cy", "ann", "bob"), (team, value) -> heard.add(value));
        done(teams.put(Team.of("ann", "bob", "cy"), "first"));
        done(teams.put(Team.of("bob", "cy", "ann"), "second"));

        assertThat(teams.get(Team.of("ann", "bob", "cy"))).contains("second");
        assertThat(raw("teams").snapshot()).containsOnlyKeys("{\"names\":[\"bob\",\"cy\",\"ann\"],\"rate\":1}");
        assertThat(teams.snapshot().keySet())
                .singleElement()
                .satisfies(team -> assertThat(team.names).containsExactly("bob", "cy", "ann"));
        await().atMost(AWAIT_TIMEOUT).until(() -> heard.contains("second"));
    }

    @Test
    void keysWithoutEqualsThatLoseMoreThanTheirOrderStayDistinct() {
        ReplicatedMap<Team, String> teams = maps.map("rates", Team.class, String.class);
        Team one = Team.of("bob", "ann");
        one.rate = new BigDecimal("1.10");
        Team other = Team.of("ann", "bob");
        other.rate = new BigDecimal("1.100");
        done(teams.put(one, "one"));
        done(teams.put(other, "other"));

        assertThat(teams.get(one)).contains("one");
        assertThat(teams.get(other)).contains("other");
    }

    public static class Stamp {
        public String name = "";
        public UUID id = UUID.randomUUID();

        @Override
        public boolean equals(Object other) {
            return other instanceof Stamp stamp && name.equals(stamp.name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    public static class Album {
        @JsonIgnoreProperties("id")
        public Set<Stamp> stamps = new LinkedHashSet<>();

        static Album of(String letters) {
            Album album = new Album();
            letters.chars().forEach(letter -> {
                Stamp stamp = new Stamp();
                stamp.name = Character.toString(letter);
                album.stamps.add(stamp);
            });
            return album;
        }
    }

    @Test
    void fieldThatAKeyLeavesOutDoesNotDecideTheOrderOfItsSet() {
        ReplicatedMap<Album, String> albums = maps.map("albums", Album.class, String.class);

        done(albums.put(Album.of("hgfedcba"), "full"));

        assertThat(albums.get(Album.of("abcdefgh"))).contains("full");
    }

    static LongStream seeds() {
        return LongStream.range(0, Seeds.count(25));
    }

    /** Raw writes stand for earlier releases, which leave the other forms of a key, and for other classes of keys. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("seeds")
    void latestWriteOfAKeyIsFoundInEachFormAndWhereverAnEarlierReleaseFoundOne(long seed) {
        Random random = new Random(seed);
        long shape = random.nextLong();
        long[] contents = random.longs(3).toArray();
        ReplicatedMap<GeneratedKey, String> map = maps.map("generated-" + seed, GeneratedKey.class, String.class);
        ReplicatedMap<String, String> raw = raw(map.name());
        Map<Object, String> latest = new HashMap<>();

        for (int step = 0; step < 8; step++) {
            GeneratedKey key = GeneratedKey.of(shape, contents[random.nextInt(contents.length)], random);
            String form = JsonMapper.shared().writeValueAsString(key);
            String value = "value " + step;
            latest.put(key.content(), value);
            switch (random.nextInt(6)) {
                case 0, 1 -> done(map.put(key, value));
                case 2, 3 -> done(raw.put(form, value));
                case 4 -> done(raw.put("{\"dropped\":null," + form.substring(1), value));
                default -> {
                    done(map.remove(key));
                    latest.remove(key.content());
                }
            }

            for (long content : contents) {
                GeneratedKey asked = GeneratedKey.of(shape, content, random);
                String json = JsonMapper.shared().writeValueAsString(asked);
                Set<String> stored = raw.snapshot().keySet();
                if (isFound(json, stored, RELEASE_6) || isFound(json, stored, RELEASE_7)) {
                    assertThat(map.get(asked)).as("%s among %s", json, stored).isPresent();
                }
                assertThat(map.get(asked).orElse(null))
                        .as("%s among %s", json, stored)
                        .isEqualTo(latest.get(asked.content()));
            }
            assertThat(map.size()).isEqualTo(latest.size());
            assertThat(map.snapshot().values()).containsExactlyInAnyOrderElementsOf(latest.values());
        }
    }

    /** A release found a key by its bytes, or by the bytes that it wrote for a stored key after reading that. */
    private static boolean isFound(String asked, Set<String> stored, JsonMapper release) {
        UnaryOperator<String> rewritten =
                form -> release.writeValueAsString(release.readValue(form, GeneratedKey.class));
        return stored.contains(asked)
                || (rewritten.apply(asked).equals(asked)
                        && stored.stream().map(rewritten).anyMatch(asked::equals));
    }

    @Test
    void keyThatCannotBeReadWorksWithAWarning(CapturedOutput output) {
        ReplicatedMap<Rule, String> rules = maps.map("by-rule", Rule.class, String.class);
        done(rules.put(new Above(SECRET), "v"));
        assertThat(output)
                .containsOnlyOnce("A key of the map by-rule cannot be deserialized")
                .doesNotContain(SECRET);
        assertThat(rules.get(new Above(SECRET))).contains("v");
    }

    @Test
    void unreadableEntryIsNotQuotedInTheLog(CapturedOutput output) {
        done(raw("tokens").put("{\"row\":1}", "{\"row\":\"" + SECRET + "\"}"));
        done(raw("logins").put("{\"row\":\"" + SECRET + "\"}", "{\"row\":1}"));
        assertThat(maps.map("tokens", Seat.class, Seat.class).snapshot()).isEmpty();
        assertThat(maps.map("logins", Seat.class, Seat.class).snapshot()).isEmpty();
        assertThat(output)
                .contains(
                        "A value of the map tokens cannot be deserialized",
                        "A key of the map logins cannot be deserialized")
                .doesNotContain(SECRET);
    }

    @Test
    void whatACustomConverterCannotReadIsRefused(@TempDir Path data) {
        try (NodeApplication custom = NodeApplication.start(WebApplicationType.NONE, List.of(Digits.class), data)) {
            ReplicatedMap<String, Object> map =
                    custom.context.getBean(P2pMaps.class).map("custom", String.class, Object.class);
            done(map.putAll(Map.of("number", 5, "text", "dark")));
            refused(() -> map.put("k", new Above(SECRET)), "PayloadConverter");
            refused(() -> map.put("k", "12345"), "PayloadConverter");
            assertThat(map.snapshot()).isEqualTo(Map.of("number", 5, "text", "dark"));
        }
    }
}

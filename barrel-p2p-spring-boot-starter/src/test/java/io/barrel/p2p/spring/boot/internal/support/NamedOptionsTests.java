package io.barrel.p2p.spring.boot.internal.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

@ExtendWith(OutputCaptureExtension.class)
class NamedOptionsTests {

    private static final Options DEFAULTS = new Options(10, null);
    private static final Options EXPIRING = new Options(10, Duration.ofSeconds(2));

    private final MockEnvironment environment = new MockEnvironment();
    private final List<String> existing = new ArrayList<>();

    record Options(
            @DefaultValue("10") int maxEntries, @Nullable Duration timeToLive) {}

    @ParameterizedTest
    @ValueSource(
            strings = {"plain", "userSessions", "shop.tokens", "shop:sessions", "a/b c", "größe", "7", "a.max-entries"})
    void nameInYamlIsTakenAsWrittenWithBracketsOrWithout(String name) throws IOException {
        yaml("app.maps: {'%s': {timeToLive: 2s}, '[%s]': {max-entries: 3}}".formatted(name, name));

        assertThat(options().get(name)).isEqualTo(new Options(3, Duration.ofSeconds(2)));
    }

    @ParameterizedTest
    @ValueSource(strings = {".shop\\:a.b", "[shop\\:a.b]", ".[shop\\:a.b]"})
    void nameInAPropertiesFileIsTakenAsWritten(String written) throws IOException {
        load(new PropertiesPropertySourceLoader(), "app.maps" + written + ".time-to-live=2s");

        assertThat(options().get("shop:a.b")).isEqualTo(EXPIRING);
    }

    @ParameterizedTest
    @CsvSource({
        "LOGINCODES_TIMETOLIVE, loginCodes",
        "LOGIN_CODES_TIME_TO_LIVE, loginCodes",
        "SHOP_TOKENS_TIMETOLIVE, shop.tokens",
        "SHOPTOKENS_TIME_TO_LIVE, shop:tokens"
    })
    void variableFitsByLettersAndDigits(String variable, String name) {
        variables(Map.of("APP_MAPS_" + variable, "2s"));
        NamedOptions<Options> options = options();

        assertThat(options.get(name)).isEqualTo(EXPIRING);
        assertThat(options.get(name + "2")).isEqualTo(DEFAULTS);
    }

    @Test
    void eachOptionComesFromTheFirstSourceThatSetsIt() throws IOException {
        environment.setProperty("app.maps[a.B].max-entries", "${size:1}");
        variables(Map.of("APP_MAPS_A_B_MAXENTRIES", "2", "APP_MAPS_A_B_TIMETOLIVE", "2s", "APP_MAPS_C_TIMETOLIVE", ""));
        yaml("app.maps: {a.B: {max-entries: 3, time-to-live: 3s}, c: {time-to-live: 3s}}");
        NamedOptions<Options> options = options();

        assertThat(options.get("a.B")).isEqualTo(new Options(1, Duration.ofSeconds(2)));
        assertThat(options.get("c")).isEqualTo(DEFAULTS);
    }

    @Test
    void similarNamesInFilesAreDifferentMaps() throws IOException {
        yaml("app.maps: {'a:b': {time-to-live: 2s}, ab: {max-entries: 3}}");
        NamedOptions<Options> options = options();

        assertThat(options.get("a-b")).isEqualTo(DEFAULTS);
        assertThat(options.get("ab")).isEqualTo(new Options(3, null));
        assertThat(options.get("a:b")).isEqualTo(EXPIRING);
    }

    @Test
    void variableAppliesToTheNameItSpellsBest(CapturedOutput output) {
        variables(Map.of("APP_MAPS_SHOP_TOKENS_TIMETOLIVE", "2s"));
        existing.add("shop.tokens");
        NamedOptions<Options> options = options();

        assertThat(options.get("shopTokens")).isEqualTo(DEFAULTS);
        assertThat(options.get("shop.tokens")).isEqualTo(EXPIRING);
        assertThat(output).containsOnlyOnce("is not applied to 'shopTokens'");
    }

    @Test
    void variableThatSpellsTwoNamesEquallyAppliesToNeither(CapturedOutput output) {
        variables(Map.of("APP_MAPS_AB_TIMETOLIVE", "2s"));
        existing.addAll(List.of("a-b", "aB"));
        NamedOptions<Options> options = options();

        assertThat(List.of(options.get("a-b"), options.get("aB"))).containsOnly(DEFAULTS);
        assertThat(output).containsOnlyOnce("APP_MAPS_AB_TIMETOLIVE fits more than one map, [a-b, aB]");
    }

    @Test
    void ambiguityThatShowsTooLateFailsTheStartAndAfterwardsWarns(CapturedOutput output) {
        variables(Map.of("APP_MAPS_AB_TIMETOLIVE", "2s"));
        NamedOptions<Options> options = options();
        assertThat(options.get("a-b")).isEqualTo(EXPIRING);

        assertThatIllegalStateException()
                .isThrownBy(() -> options.get("aB"))
                .withMessageContaining("app.maps[<name>].time-to-live");

        options.onApplicationEvent(mock(ApplicationReadyEvent.class, RETURNS_MOCKS));
        assertThat(List.of(options.get("aB"), options.get("a-b"))).containsOnly(DEFAULTS);
        assertThat(output).containsOnlyOnce("was applied to 'a-b'");
    }

    @Test
    void optionsThatMatchNothingGetOneWarningWithTheSpellingThatWorks(CapturedOutput output) throws IOException {
        yaml("""
                app.maps:
                  login-codes: {time-to-live: 2s, max-entries: 3}
                  sesions: {time-to-live: 2s}
                  elsewhere: {time-to-live: 2s}
                  opened: {time-to-live: 2s}
                """);
        NamedOptions<Options> options = options();
        options.get("loginCodes");
        options.get("opened");
        assertThat(output).doesNotContain("has no effect");

        existing.add("elsewhere");
        options.warnOfUnused(existing);
        assertThat(output)
                .containsOnlyOnce("If 'loginCodes' is meant, write app.maps[loginCodes].")
                .containsOnlyOnce("It applies if one is used later")
                .doesNotContain("elsewhere", "opened");

        options.get("sessions");
        assertThat(output).containsOnlyOnce("app.maps[sessions].time-to-live").containsOnlyOnce("'loginCodes'");
    }

    @Test
    void misspelledOptionIsWarnedOfAtOnce(CapturedOutput output) throws IOException {
        variables(Map.of("APP_MAPS_A_TTL", "2s"));
        load(new PropertiesPropertySourceLoader(), "app.maps[shop:sessions].time-to-live=2s");

        assertThat(options().isEmpty()).isTrue();
        assertThat(output)
                .contains(
                        "APP_MAPS_A_TTL has no effect: it does not end with an option of a map, which are max-entries, time-to-live")
                .containsOnlyOnce("write a colon in a name as \\:");
    }

    @Test
    void durationWithoutAUnitIsWarnedOf(CapturedOutput output) throws IOException {
        variables(Map.of("APP_MAPS_A_TIME_TO_LIVE", "${TTL:60}"));
        yaml("app.maps: {shop.codes: {time-to-live: 3600, max-entries: 7}, b: {time-to-live: 5ms}}");

        assertThat(options().get("shop.codes").timeToLive()).hasMillis(3600);
        assertThat(output)
                .containsOnlyOnce("app.maps.shop.codes.time-to-live=3600 means 3600ms")
                .containsOnlyOnce("APP_MAPS_A_TIME_TO_LIVE=60 means 60ms")
                .doesNotContain("max-entries", "app.maps.b");
    }

    @Test
    void valueThatDoesNotFitFailsTheStart() throws IOException {
        yaml("app.maps.shop.tokens.time-to-live: soon");

        assertThatExceptionOfType(BindException.class)
                .isThrownBy(this::options)
                .withMessageContaining("app.maps[shop.tokens].time-to-live");
    }

    private NamedOptions<Options> options() {
        return new NamedOptions<>(environment, "app.maps", Options.class, "map", () -> existing);
    }

    private void variables(Map<String, Object> variables) {
        environment.getPropertySources().addLast(new SystemEnvironmentPropertySource("systemEnvironment", variables));
    }

    private void yaml(String text) throws IOException {
        load(new YamlPropertySourceLoader(), text);
    }

    private void load(PropertySourceLoader loader, String text) throws IOException {
        loader.load("file", new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8)))
                .forEach(environment.getPropertySources()::addLast);
    }
}

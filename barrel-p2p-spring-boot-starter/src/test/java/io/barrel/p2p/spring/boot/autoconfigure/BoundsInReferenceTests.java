package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.actuate.HealthProperties;
import io.barrel.p2p.spring.boot.jdbc.JdbcProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.unit.DataSize;

/** A node accepts each property at the bounds that docs/reference/configuration.md gives, and refuses it beyond. */
@Tag("long")
@Tag("extended")
class BoundsInReferenceTests {

    private static final Path REFERENCE = Path.of("../docs/reference/configuration.md");
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `barrel\\.p2p\\.([a-z0-9.-]+)` \\|[^|]*\\|[^|]*\\| (.*) \\|$");
    private static final Pattern VALUE = Pattern.compile("(?<![\\w`.])\\d+(?:ms|s|m|h|d|B|MB|GB)?(?![\\w`])");

    /** Read by beans that need more than a node. */
    private static final Set<String> OF_OTHER_BEANS =
            Set.of("messaging.request-timeout", "service.timeout", "cloud.shutdown-delay", "health.minimum-peers");

    static Stream<Bound> bounds() throws IOException {
        return ROW.matcher(Files.readString(REFERENCE))
                .results()
                .filter(row -> !OF_OTHER_BEANS.contains(row.group(1)))
                .flatMap(BoundsInReferenceTests::bounds);
    }

    /** None of what is no number, nor of a number of characters. */
    private static Stream<Bound> bounds(MatchResult row) {
        String text = row.group(2);
        if (!text.matches("from .*|.* to .*") || text.matches(".* (?:bytes|characters)")) {
            return Stream.empty();
        }
        return VALUE.matcher(text)
                .results()
                .map(value -> new Bound(
                        row.group(1),
                        value.group(),
                        text.substring(value.end()).isEmpty() && !text.startsWith("from")));
    }

    @ParameterizedTest
    @MethodSource("bounds")
    void valueIsAcceptedAtTheBoundAndRefusedBeyond(Bound bound) {
        assertThat(refused(bound.property(), bound.value())).isNotEqualTo(bound.property());
        assertThat(refused(bound.property(), bound.beyond())).isEqualTo(bound.property());
    }

    /** Binds the properties that are otherwise read only with a database, with health or with Bucket4j. */
    @EnableConfigurationProperties({JdbcProperties.class, HealthProperties.class, Bucket4jProperties.class})
    static class OfOtherConfigurations {}

    /** The property that stops the start; null if none does. */
    private static @Nullable String refused(String property, String value) {
        String[] refused = new String[1];
        new ApplicationContextRunner()
                .withBean(BarrelP2p.class, () -> new MockNode().node)
                .withConfiguration(NodeAutoConfigurations.all())
                .withUserConfiguration(OfOtherConfigurations.class)
                .withPropertyValues("barrel.p2p." + property + "=" + value)
                .run(context -> {
                    for (Throwable cause = context.getStartupFailure(); cause != null; cause = cause.getCause()) {
                        if (cause instanceof InvalidConfigurationException refusal) {
                            refused[0] = refusal.property();
                        }
                    }
                });
        return refused[0];
    }

    /**
     * A number of the page.
     *
     * @param highest whether greater ones are refused, not smaller ones
     */
    record Bound(String property, String value, boolean highest) {

        String beyond() {
            LongFunction<String> text;
            long number;
            if (value.endsWith("B")) {
                number = DataSize.parse(value).toBytes();
                text = bytes -> bytes + "B";
            } else if (value.matches("\\d+")) {
                number = Long.parseLong(value);
                text = Long::toString;
            } else {
                number = DurationStyle.SIMPLE.parse(value).toMillis();
                text = millis -> millis + "ms";
            }
            return text.apply(highest ? number + 1 : number - 1);
        }
    }
}

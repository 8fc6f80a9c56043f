package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.spring.boot.actuate.EndpointProperties;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcDiscovery;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Settings that cannot be what their author meant stop the start, and those that resemble them do not. */
@Tag("long")
class UnsafeSettingsTests {

    @TempDir
    Path directory;

    @EnableConfigurationProperties(EndpointProperties.class)
    static class Endpoint {}

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withUserConfiguration(WrittenPropertiesTests.NoNode.class, Endpoint.class)
            .withConfiguration(NodeAutoConfigurations.all())
            .withConfiguration(AutoConfigurations.of(P2pJdbcAutoConfiguration.class));

    @ParameterizedTest
    @CsvSource({"jdbc.enabled, true # since May", "enabled, \"true\"", "enabled, flase"})
    void switchThatIsNoBoolean(String property, String value) {
        failure("barrel.p2p." + property, value).contains(property + "=" + value + " must be true or false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", ",", "${NOT_SET:}"})
    void emptyTrustModeOrRoles(String value) {
        for (String property : List.of("barrel.p2p.auth.trust-mode", "management.endpoint.p2p.roles")) {
            failure(property, value).contains(property + " is set, but empty");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$(CLUSTER_SECRET)",
                "$CLUSTER_SECRET",
                "\"$cluster_secret\"",
                "prod-$(SECRET)",
                "$(head -c 32 /dev/urandom | base64)",
                "${NOT_SET:-}",
                "${NOT_SET:?is missing}",
                "$clusterSecret # prod",
                "%SECRET%",
                "file:cookie"
            })
    void cookieThatIsAReferenceIsNotQuotedAndMayBeAPreviousOne(String cookie) {
        failure("barrel.p2p.cookie", cookie)
                .contains("cookie=****** is a reference")
                .doesNotContain(cookie);
        failure("barrel.p2p.previous-cookies", cookie).isEmpty();
    }

    @Test
    void mountedFilesAreChecked() throws IOException {
        Path cookie = Files.writeString(directory.resolve("barrel.p2p.cookie"), "${CLUSTER_SECRET}\n");
        failure(new ConfigTreePropertySource("tree", directory)).contains("is a reference");

        Files.delete(cookie);
        Files.createFile(directory.resolve("barrel.p2p.auth.trust-mode"));
        failure(new ConfigTreePropertySource("tree", directory)).contains("is set, but empty");
    }

    @Test
    void generatedSecretsAreNoReferences() {
        ShellSyntax syntax = new ShellSyntax(new StandardEnvironment());
        Random random = new Random(1);

        assertThat(Stream.generate(() -> random.ints(32, '!', '~' + 1)
                                .mapToObj(Character::toString)
                                .collect(Collectors.joining()))
                        .limit(1_000))
                .allSatisfy(secret -> syntax.checkCookie(secret, secret));
        failure("barrel.p2p.cookie", "$ecret123").isEmpty();
        failure("barrel.p2p.cookie", "${user.name:-}").isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            data-dir      | "/srv/data"          | has quotes
            data-dir      | '/srv/data'          | has quotes
            data-dir      | ~/data               | begins with ~
            data-dir      | $HOME/data           | has a reference
            data-dir      | ${NOT_SET:-/srv}     | has a reference
            data-dir      | `/srv/data\r`        | has a control character
            data-dir      | `/srv/data `         | a blank at its end
            data-dir      | /srv/data # volume   | has a comment
            auth.key-dir  | /srv/$(POD_NAME)     | has a reference
            tls.cert-dir  | /srv/node-$HOSTNAME  | has a reference
            discovery.dir | %APPDATA%/shop       | has a reference
            """)
    void directoryAsForAShell(String property, String value, String mistake) {
        failure("barrel.p2p." + property, value)
                .contains(property + "=", mistake)
                .doesNotContain("exists");
    }

    @Test
    void directoryThatWasUsedMustBeMoved() throws IOException {
        Path used = Files.createDirectory(directory.resolve("$HOME"));

        failure("barrel.p2p.data-dir", used.toString()).contains("exists, so move it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/home/o'brien/p2p", "/srv/RUNNER~1", "//host/c$/p2p", "/tmp/Outer$Inner$1", "Plant #2"})
    void unusualDirectoryIsAccepted(String value) {
        failure("barrel.p2p.data-dir", value).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "barrel.p2p.auth.trust.mode, barrel.p2p.auth.trust-mode",
        "barrel.p2p.auth.trust-mod, barrel.p2p.auth.trust-mode",
        "barrel.p2p.trust-mode, barrel.p2p.auth.trust-mode",
        "spring.barrel.p2p.auth.trust-mode, barrel.p2p.auth.trust-mode",
        "BARREL_P2P_TRUSTMODE, barrel.p2p.auth.trust-mode",
        "barel.p2p.cookie, barrel.p2p.cookie",
        "barrel.p2p.auth.cookie, barrel.p2p.cookie",
        "barrel.p2p.bind-adress, barrel.p2p.bind-address",
        "barrel.p2p.auth.revoker[0], barrel.p2p.auth.revokers",
        "management.endpoint.p2p.role, management.endpoint.p2p.roles",
        "management.endpoints.p2p.roles[0], management.endpoint.p2p.roles",
        "management.endpoint.p2.roles, management.endpoint.p2p.roles",
        "management.endpoint.p2p.allowed-roles, management.endpoint.p2p.roles",
        "barrel.auth.trust-mode, barrel.p2p.auth.trust-mode",
        "MANAGEMENT_ENDPOINT_P2P_ROLE, management.endpoint.p2p.roles",
        "management.endpoint.p2p.acess, management.endpoint.p2p.access"
    })
    void nearMissOfAPropertyThatGuardsAccess(String key, String meant) {
        failure(key, "hunter2")
                .contains(key + " is not a property, but resembles " + meant)
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "barrel.p2p.auth.trust-store",
                "barrel.p2p.lock.mode",
                "barrel.p2p.cookie-file",
                "barrel.p2p.listen-prt",
                "parcel.p2p.cookie",
                "management.endpoint.env.roles",
                "STAGING_BARREL_P2P_COOKIE",
                "BARREL_P2P_PREVIOUSCOOKIES_0",
                "MANAGEMENT_ENDPOINT_P2P_ROLES_0",
                "management.endpoint.p2p.roles[0]",
                "management.endpoint.health.group.p2p.roles"
            })
    void otherKeyDoesNotStopTheStart(String key) {
        failure(key, "1").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.7, '', uses a database on the host 192.0.2.7", "192.0.2.7, secret, ''", "localhost, '', ''"})
    void databaseOnAnotherHostNeedsASecret(String host, String cookie, String refusal) {
        DataSource database = new DriverManagerDataSource(TestDatabase.H2.newDatabase()) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection real = super.getConnection();
                DatabaseMetaData metadata = mock(DatabaseMetaData.class, delegatesTo(real.getMetaData()));
                doReturn("jdbc:h2:tcp://" + host + "/shop").when(metadata).getURL();
                Connection connection = mock(Connection.class, delegatesTo(real));
                doReturn(metadata).when(connection).getMetaData();
                return connection;
            }
        };

        failure(withDatabase(database).withPropertyValues("barrel.p2p.cookie=" + cookie))
                .matches(refusal.isEmpty() ? "" : "(?s).*" + refusal + ".*");
    }

    @Test
    void secondCopyOfTheCookieIsHarmless() {
        failure(new MapPropertySource("file", Map.of("barrel.p2p.cookie", "a secret", "BARREL_P2P_COOKIE", "another")))
                .isEmpty();
    }

    /** As behind a connection pooler on each host. */
    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.7", "127.0.0.1"})
    void databaseThatListsANodeOfAnotherHostNeedsASecret(String host) {
        ApplicationContextRunner sharing = withDatabase(new DriverManagerDataSource(TestDatabase.H2.newDatabase()))
                .withPropertyValues("barrel.p2p.data-dir=" + directory);
        Peer far = new Peer(NodeId.of("shop@far"), new PeerAddress(host, Ports.reserve()));
        sharing.run(context -> context.getBean(JdbcDiscovery.class).announce(far));

        sharing.run(context -> assertThatExceptionOfType(NodeStartException.class)
                .isThrownBy(context.getBean(BarrelP2p.class)::start)
                .withMessageContaining("lists shop@far on another host"));
    }

    private ApplicationContextRunner withDatabase(DataSource database) {
        return runner.withBean(DataSource.class, () -> database)
                .withPropertyValues("barrel.p2p.jdbc.enabled=true", "barrel.p2p.jdbc.initialize-schema=always");
    }

    private AbstractStringAssert<?> failure(String key, String value) {
        Map<String, Object> values = Map.of(key, value);
        return failure(
                key.contains(".")
                        ? new MapPropertySource("file", values)
                        : new SystemEnvironmentPropertySource("variables-systemEnvironment", values));
    }

    private AbstractStringAssert<?> failure(PropertySource<?> source) {
        return failure(runner.withInitializer(
                context -> context.getEnvironment().getPropertySources().addLast(source)));
    }

    /** The messages of all causes for which the start fails; empty if it succeeds. */
    private static AbstractStringAssert<?> failure(ApplicationContextRunner runner) {
        StringBuilder messages = new StringBuilder();
        runner.run(context -> {
            for (Throwable cause = context.getStartupFailure(); cause != null; cause = cause.getCause()) {
                messages.append(cause.getMessage()).append('\n');
            }
        });
        return assertThat(messages.toString());
    }
}

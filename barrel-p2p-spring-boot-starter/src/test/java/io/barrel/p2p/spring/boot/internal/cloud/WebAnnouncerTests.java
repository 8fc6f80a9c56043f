package io.barrel.p2p.spring.boot.internal.cloud;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.isA;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.internal.lifecycle.Readiness;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;

@ExtendWith(OutputCaptureExtension.class)
class WebAnnouncerTests {

    private static final WebPaths PATHS = new WebPaths("/shop", "/shop/actuator", "/actuator");
    private static final WebServers ANYWHERE = new WebServers(null, null, false);
    private static final WebPaths NO_PATHS = new WebPaths("", null, null);
    private static final Duration AWHILE = Duration.ofMillis(300);

    private final MockNode mock = MockNode.in(NodeState.JOINED);
    private final WebServerApplicationContext context = mock();
    private final Readiness readiness = new Readiness(context);

    @Test
    void endpointIsAnnouncedOnceTheWebServerIsUp() {
        WebAnnouncer announcer = announcer(NO_PATHS, Map.of("zone", "eu"), Duration.ZERO);
        announcer.start();
        assertThat(mock.services.offered).isEmpty();
        verify(context, never()).publishEvent(isA(InstanceRegisteredEvent.class));
        announcer.stop();

        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();

        assertThat(offered()).isEqualTo(Map.of("host", "10.0.0.1", "port", "8080", "scheme", "http", "zone", "eu"));
        verify(context).publishEvent(isA(InstanceRegisteredEvent.class));
    }

    @Test
    void endpointIsAnnouncedWhileTheApplicationAcceptsTraffic() {
        WebAnnouncer announcer = announcer(NO_PATHS, Map.of(), Duration.ZERO);
        become(ReadinessState.REFUSING_TRAFFIC);
        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();
        assertThat(mock.services.offered).isEmpty();
        assertThat(announcer.registration().getPort()).isEqualTo(8080);

        become(ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(offered()).containsEntry("port", "8080");
        verify(context).publishEvent(isA(InstanceRegisteredEvent.class));

        become(ReadinessState.REFUSING_TRAFFIC);
        assertThat(mock.services.offered).isEmpty();
        mock.moveTo(new PeerAddress("10.0.0.8", 9100));
        assertThat(mock.services.offered).isEmpty();

        become(ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(offered()).containsEntry("host", "10.0.0.8");
        announcer.stop();
        become(ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(mock.services.offered).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ACCEPTING_TRAFFIC, REFUSING_TRAFFIC", "REFUSING_TRAFFIC, ACCEPTING_TRAFFIC"})
    void endpointFollowsTheLaterOfTwoConcurrentChangesOfReadiness(ReadinessState earlier, ReadinessState later)
            throws InterruptedException {
        WebAnnouncer announcer = announcer(NO_PATHS, Map.of(), Duration.ZERO);
        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();
        Thread overtaken = new Thread(() -> become(earlier));

        synchronized (announcer) {
            overtaken.start();
            await().atMost(AWAIT_TIMEOUT).until(() -> overtaken.getState() == Thread.State.BLOCKED);
            become(later);
        }
        overtaken.join();

        assertThat(mock.services.offered).hasSize(later == ReadinessState.ACCEPTING_TRAFFIC ? 1 : 0);
    }

    private void become(ReadinessState state) {
        readiness.onApplicationEvent(new AvailabilityChangeEvent<>(context, state));
    }

    @Test
    void serverContinuesForAWhileAlsoIfTheApplicationRefusedTrafficBeforeItsStop() {
        given(mock.roster.count(MemberStatus.ALIVE)).willReturn(2);
        WebAnnouncer announcer = announcer(NO_PATHS, Map.of(), AWHILE);
        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();
        CompletableFuture<Long> done = new CompletableFuture<>();
        long begun = System.nanoTime();

        become(ReadinessState.REFUSING_TRAFFIC);
        announcer.stop(() -> done.complete(System.nanoTime()));

        assertGoesOnForAWhile(begun, done);
    }

    private static void assertGoesOnForAWhile(long begun, CompletableFuture<Long> done) {
        assertThat(done)
                .succeedsWithin(Duration.ofSeconds(30))
                .satisfies(end -> assertThat(Duration.ofNanos(end - begun)).isGreaterThanOrEqualTo(AWHILE));
    }

    @ParameterizedTest
    @CsvSource({"order_service, true", "order service, true", "order-service, false", "Orders.shop, false"})
    void nameThatNoUrlCanHaveIsWarnedOf(String name, boolean warned, CapturedOutput output) {
        WebAnnouncer announcer =
                announcer(new WebAnnouncement(name, null, null, false, ANYWHERE, NO_PATHS, Map.of(), Duration.ZERO));
        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();

        assertThat(mock.services.offered).containsOnlyKeys("web:" + name);
        assertThat(output.getAll().contains("The name " + name + " cannot be the host of a URL"))
                .isEqualTo(warned);
    }

    @Test
    void pathsAndTheManagementPortAreReported() {
        WebAnnouncer announcer = announcer(PATHS, Map.of(), Duration.ZERO);
        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();
        assertThat(offered())
                .containsEntry("contextPath", "/shop")
                .containsEntry("management.port", "8080")
                .containsEntry("management.context-path", "/shop/actuator");
        announcer.stop();

        announcer.onApplicationEvent(new Initialized(9000, management()));
        announcer.start();
        assertThat(offered())
                .containsEntry("port", "8080")
                .containsEntry("management.port", "9000")
                .containsEntry("management.context-path", "/actuator");
    }

    @Test
    void endpointMovesWithItsNode() {
        WebAnnouncer announcer = announcer(NO_PATHS, Map.of(), Duration.ZERO);
        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();

        mock.moveTo(new PeerAddress("10.0.0.8", 9100));
        assertThat(offered()).containsEntry("host", "10.0.0.8");
        assertThat(announcer.registration().getUri()).hasToString("http://10.0.0.8:8080");

        announcer.stop();
        mock.moveTo(new PeerAddress("10.0.0.9", 9100));
        assertThat(mock.services.offered).isEmpty();
        assertThat(mock.addressListeners).isEmpty();
    }

    @Test
    void serverThatIsBoundToAnAddressIsAnnouncedThere() {
        assertThat(announced(new WebServers("192.0.2.7", null, false), null, false))
                .containsEntry("host", "192.0.2.7")
                .doesNotContainKeys("management.address", "management.scheme");
        assertThat(announced(new WebServers("192.0.2.7", null, false), "orders.example", false))
                .containsEntry("host", "orders.example");
    }

    @Test
    void actuatorWithItsOwnServerMayHaveAnotherAddressAndNoCertificate() {
        assertThat(announced(new WebServers(null, "fd00:0:0:0:0:0:0:7", false), null, true))
                .containsEntry("scheme", "https")
                .containsEntry("management.scheme", "http")
                .containsEntry("management.address", "[fd00:0:0:0:0:0:0:7]")
                .containsEntry("management.port", "9000")
                .containsEntry("management.context-path", "/actuator");
        assertThat(announced(new WebServers(null, "10.0.0.1", true), null, true))
                .doesNotContainKeys("management.scheme", "management.address");
    }

    @Test
    void actuatorThatAnswersItsOwnHostOnlyIsNotAnnounced() {
        assertThat(announced(new WebServers(null, "127.0.0.1", false), null, false))
                .doesNotContainKeys("management.port", "management.context-path", "management.address");
        assertThat(announced(new WebServers("127.0.0.1", "127.0.0.1", false), null, false))
                .containsEntry("management.port", "9000");
    }

    private @Nullable Map<String, String> announced(WebServers servers, @Nullable String host, boolean secure) {
        WebAnnouncer announcer =
                announcer(new WebAnnouncement("orders", host, null, secure, servers, PATHS, Map.of(), Duration.ZERO));
        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.onApplicationEvent(new Initialized(9000, management()));
        announcer.start();
        Map<String, String> announced = offered();
        announcer.stop();
        return announced;
    }

    @ParameterizedTest
    @CsvSource({"cloud.host, order_service", "advertise-address,"})
    void hostWithAnUnderscoreStopsTheStartAndNamesTheProperty(String property, @Nullable String host) {
        mock.moveTo(new PeerAddress("order_service", 9100));
        WebAnnouncer announcer = announcer(
                new WebAnnouncement("orders", host, null, false, ANYWHERE, NO_PATHS, Map.of(), Duration.ZERO));
        announcer.onApplicationEvent(new Initialized(8080, context));

        assertThatExceptionOfType(InvalidConfigurationException.class)
                .isThrownBy(announcer::start)
                .withMessageStartingWith(property + "=order_service must not contain an underscore")
                .withMessageContaining("java.net.URI");
    }

    @Test
    void serverOfAnotherContextIsNotOurs() {
        WebAnnouncer announcer = announcer(NO_PATHS, Map.of(), Duration.ZERO);
        announcer.onApplicationEvent(new Initialized(9000, management()));
        announcer.onApplicationEvent(new Initialized(8081, mock()));
        announcer.start();

        assertThat(mock.services.offered).isEmpty();
    }

    @Test
    void ownMetadataCannotChangeWhereTheEndpointIs() {
        WebAnnouncer announcer = announcer(NO_PATHS, Map.of("port", "1", "management.port", "2"), Duration.ZERO);
        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();

        assertThat(offered()).containsEntry("port", "8080").containsEntry("management.port", "2");
    }

    @Test
    void hostPortAndSchemeMayBeThoseOfAProxy() {
        WebAnnouncement announcement =
                new WebAnnouncement("orders", "orders.example", 443, true, ANYWHERE, NO_PATHS, Map.of(), Duration.ZERO);
        WebAnnouncer announcer = announcer(announcement);
        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();

        assertThat(offered()).isEqualTo(Map.of("host", "orders.example", "port", "443", "scheme", "https"));
    }

    @Test
    void hostThatNobodyCanCallStopsTheStart() {
        WebAnnouncer announcer = announcer(
                new WebAnnouncement("orders", "a b", null, false, ANYWHERE, NO_PATHS, Map.of(), Duration.ZERO));
        announcer.onApplicationEvent(new Initialized(8080, context));

        assertThatExceptionOfType(InvalidConfigurationException.class)
                .isThrownBy(announcer::start)
                .withMessageStartingWith("cloud.host=a b:8080 must be a host and port that others can call");
    }

    @Test
    void metadataThatIsTooLongStopsTheStart() {
        WebAnnouncer announcer = announcer(NO_PATHS, Map.of("long", "x".repeat(5_000)), Duration.ZERO);
        announcer.onApplicationEvent(new Initialized(8080, context));

        assertThatExceptionOfType(InvalidConfigurationException.class)
                .isThrownBy(announcer::start)
                .withMessageContaining("cloud.metadata=4 pairs must be shorter or fewer");
    }

    @Test
    void delayIsBounded() {
        assertThatExceptionOfType(InvalidConfigurationException.class)
                .isThrownBy(() -> announcer(NO_PATHS, Map.of(), Duration.ofSeconds(21)))
                .withMessage("cloud.shutdown-delay=21s must be between 0s and 20s");
    }

    @Test
    void registrationReportsWhatIsAnnounced() {
        WebAnnouncer announcer = announcer(NO_PATHS, Map.of(), Duration.ZERO);
        P2pRegistration registration = announcer.registration();
        assertThat(registration.getServiceId()).isEqualTo("orders");
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(registration::getPort)
                .withMessageContaining("'orders' is not announced yet");

        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();

        assertThat(registration.getUri()).hasToString("http://10.0.0.1:8080");
        assertThat(registration.getInstanceId()).isEqualTo(MockNode.SELF.value());
    }

    @Test
    void callOfItAsAServiceIsRefusedWithWhereToCall() {
        WebAnnouncer announcer = announcer(NO_PATHS, Map.of(), Duration.ZERO);
        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();

        assertThat(mock.services.call("web:orders", "{}"))
                .isCompletedExceptionally()
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("call it over HTTP, at http://10.0.0.1:8080");
    }

    @Test
    void endpointIsWithdrawnAtOnceAndTheServerContinuesForAWhile() {
        given(mock.roster.count(MemberStatus.ALIVE)).willReturn(2);
        WebAnnouncer announcer = announcer(NO_PATHS, Map.of(), AWHILE);
        announcer.onApplicationEvent(new Initialized(8080, context));
        announcer.start();
        CompletableFuture<Long> done = new CompletableFuture<>();
        long begun = System.nanoTime();

        announcer.stop(() -> done.complete(System.nanoTime()));

        assertThat(mock.services.offered).isEmpty();
        assertThat(announcer.isRunning()).isFalse();
        assertGoesOnForAWhile(begun, done);
    }

    @Test
    void nothingIsWaitedForWhenNobodyElseIsThereOrNothingWasAnnounced() {
        AtomicBoolean done = new AtomicBoolean();
        WebAnnouncer alone = announcer(NO_PATHS, Map.of(), Duration.ofSeconds(20));
        alone.onApplicationEvent(new Initialized(8080, context));
        alone.start();
        alone.stop(() -> done.set(true));
        assertThat(done).isTrue();

        given(mock.roster.count(MemberStatus.ALIVE)).willReturn(2);
        AtomicBoolean doneToo = new AtomicBoolean();
        WebAnnouncer silent = announcer(NO_PATHS, Map.of(), Duration.ofSeconds(20));
        silent.start();
        silent.stop(() -> doneToo.set(true));
        assertThat(doneToo).isTrue();
    }

    private @Nullable Map<String, String> offered() {
        var offered = mock.services.offered.get("web:orders");
        return offered == null ? null : offered.metadata();
    }

    private WebAnnouncer announcer(WebPaths paths, Map<String, String> metadata, Duration delay) {
        return announcer(new WebAnnouncement("orders", null, null, false, ANYWHERE, paths, metadata, delay));
    }

    private WebAnnouncer announcer(WebAnnouncement announcement) {
        return new WebAnnouncer(mock.node, mock.services.registry, announcement, context, readiness, 0);
    }

    private static WebServerApplicationContext management() {
        WebServerApplicationContext child = mock();
        given(child.getServerNamespace()).willReturn("management");
        return child;
    }

    private static final class Initialized extends WebServerInitializedEvent {

        private static final long serialVersionUID = 1L;

        private final transient WebServerApplicationContext context;

        Initialized(int port, WebServerApplicationContext context) {
            super(server(port));
            this.context = context;
        }

        private static WebServer server(int port) {
            WebServer server = mock();
            given(server.getPort()).willReturn(port);
            return server;
        }

        @Override
        public WebServerApplicationContext getApplicationContext() {
            return context;
        }
    }
}

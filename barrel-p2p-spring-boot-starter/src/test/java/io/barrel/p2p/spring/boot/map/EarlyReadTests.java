package io.barrel.p2p.spring.boot.map;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.NodeApplication;
import jakarta.annotation.PostConstruct;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Applications that read a map before their node can know its entries. */
@ExtendWith(OutputCaptureExtension.class)
class EarlyReadTests {

    record Settings(P2pMaps maps) {

        @PostConstruct
        void load() {
            maps.map("settings", String.class, String.class).get("limit");
        }
    }

    @Test
    void readWhileBeansAreCreatedFailsTheStartAndNamesTheBean(@TempDir Path data, CapturedOutput output) {
        assertThatExceptionOfType(BeanCreationException.class)
                .isThrownBy(() -> NodeApplication.start(WebApplicationType.NONE, List.of(Settings.class), data));

        assertThat(output)
                .contains("Settings' calls the cluster while it is being created. Cannot read the map settings");
    }

    @Test
    @Tag("long")
    void reactiveThreadAndEndpointAreRefusedAtOnceBeforeTheSynchronization(@TempDir Path data) throws SocketException {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                NodeApplication application = NodeApplication.start(
                        data,
                        "management.endpoint.p2p.access=unrestricted",
                        "barrel.p2p.contact-nodes=127.0.0.1:" + silent.getLocalPort(),
                        "barrel.p2p.claim.arrival-timeout=2m")) {
            ReplicatedMap<String, String> bans = application.node().maps().map("bans", MapFormat.TEXT, MapFormat.TEXT);
            assertThat(bans.put("mallory", "fraud").toCompletableFuture()).succeedsWithin(AWAIT_TIMEOUT);

            assertThatIllegalStateException()
                    .isThrownBy(() -> Mono.fromCallable(() -> bans.get("eve"))
                            .subscribeOn(Schedulers.parallel())
                            .block())
                    .withMessageContaining("must not block");
            for (HttpResponse<String> answer : List.of(
                    application.send("GET", "/p2p/maps/bans", null), application.send("POST", "/p2p/maps/bans", """
                            {"key": "eve", "value": "spam", "keepExpiry": true}"""))) {
                assertThat(answer.statusCode()).isEqualTo(503);
                assertThat(answer.body()).contains("not_synchronized");
            }
        }
    }
}

package io.barrel.p2p.spring.boot.calls;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.testsupport.node.PatientNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;

/**
 * Three instances of an application, upgraded one after the other while each sends its orders to all. How many orders
 * each incarnation of them read, and how many of those wrongly, is in {@code target/calls/upgrade.txt}.
 */
@Tag("extended")
class RollingUpgradeIT {

    private static final String COOKIE = "a secret of this test";
    private static final int INSTANCES = 3;

    /** Orders broadcast between one restart and the next, at least. */
    private static final int ORDERS = 60;

    private final List<ApplicationProcess> instances = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void end() {
        instances.forEach(ApplicationProcess::close);
    }

    @Test
    void bothReleasesReadWhatTheOtherSends() throws IOException, InterruptedException {
        Path records = Files.createDirectories(directory.resolve("records"));
        try (NodeApplication observer = NodeApplication.start(
                WebApplicationType.NONE,
                List.of(),
                directory.resolve("observer"),
                "barrel.p2p.cookie=" + COOKIE,
                "barrel.p2p.discovery.dir=" + directory.resolve("discovery"))) {
            for (int i = 1; i <= INSTANCES; i++) {
                String name = "instance" + i;
                List<String> properties = new ArrayList<>(PatientNodes.PROPERTIES);
                properties.addAll(List.of(
                        "spring.main.web-application-type=none",
                        "record=" + records.resolve(name),
                        "barrel.p2p.bind-address=127.0.0.1",
                        "barrel.p2p.cookie=" + COOKIE,
                        "barrel.p2p.discovery.dir=" + directory.resolve("discovery")));
                instances.add(new ApplicationProcess(directory, name, FirstRelease.class, properties));
            }
            awaitOrders(observer);
            for (ApplicationProcess instance : instances) {
                instance.replace(SecondRelease.class);
                awaitOrders(observer);
            }
            for (ApplicationProcess instance : instances) {
                instance.stop();
            }
        }

        List<String> figures = new ArrayList<>();
        for (ApplicationProcess instance : instances) {
            figures.addAll(Files.readAllLines(records.resolve(instance.name().name())));
        }
        Files.write(Path.of("target", "calls", "upgrade.txt"), figures);
        for (ApplicationProcess instance : instances) {
            Path record = records.resolve(instance.name().name());
            assertThat(Files.readAllLines(OrderTraffic.faultsOf(record))).isEmpty();
            assertThat(Files.readAllLines(record)).satisfiesExactly(read("FirstRelease"), read("SecondRelease"));
            assertThat(Files.readAllLines(instance.log()))
                    .noneMatch(line -> line.contains("Skipped a broadcast") || line.contains("Refused a message"));
        }
    }

    /** An incarnation of that release, in which it read some orders. */
    private static ThrowingConsumer<String> read(String release) {
        return life -> {
            String[] words = life.split(" ", -1);
            assertThat(words[0]).isEqualTo(release);
            assertThat(Integer.parseInt(words[1])).isGreaterThan(ORDERS);
        };
    }

    /** Until all instances offer their service and have gone on to order for a while. */
    private void awaitOrders(NodeApplication observer) {
        AtomicInteger orders = new AtomicInteger();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> {
            instances.forEach(ApplicationProcess::requireAlive);
            return observer.context
                            .getBean(ServiceRegistry.class)
                            .lookup(Orders.NAME)
                            .size()
                    == INSTANCES;
        });
        Subscription received =
                observer.context.getBean(Gossip.class).subscribe(Orders.NAME, broadcast -> orders.incrementAndGet());
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> orders.get() >= ORDERS);
        received.close();
    }
}

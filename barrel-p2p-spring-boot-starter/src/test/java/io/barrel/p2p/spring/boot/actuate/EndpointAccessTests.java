package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;

/** Which properties open the operations, and which show map keys and reminder names, over HTTP and JMX. */
@Tag("long")
class EndpointAccessTests {

    private static final String MBEAN = "org.springframework.boot:type=Endpoint,name=P2p";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "management.endpoint.p2p.access=unrestricted, true, true",
        "management.endpoint.p2p.access=unrestricted management.endpoints.access.default=none, true, true",
        "management.endpoint.p2p.access=unrestricted management.endpoints.access.max-permitted=read-only, false, false",
        "management.endpoints.access.default=unrestricted, false, false",
        "management.endpoints.enabled-by-default=true, false, false",
        "management.endpoint.p2p.enabled=true, false, false",
        "barrel.p2p.map.show-values=true, false, true"
    })
    void onlyTheEndpointsOwnAccessOpensIt(String properties, boolean operates, boolean seesData) throws JMException {
        try (NodeApplication application = NodeApplication.start(
                WebApplicationType.SERVLET,
                List.of(NodeApplication.AllAutoConfigurations.class),
                directory,
                (properties + " spring.jmx.enabled=true management.endpoints.jmx.exposure.include=p2p").split(" "))) {
            application
                    .node()
                    .maps()
                    .map("resets", MapFormat.TEXT, MapFormat.TEXT)
                    .put("secret", "a")
                    .toCompletableFuture()
                    .join();
            application
                    .node()
                    .reminders()
                    .schedule("trials", "secret", Reminder.in(Duration.ofDays(1)))
                    .toCompletableFuture()
                    .join();
            MBeanServer jmx = application.context.getBean(MBeanServer.class);
            ObjectName name = new ObjectName(MBEAN);
            String[] signature = {String.class.getName()};

            HttpResponse<String> rotation = application.send("POST", "/p2p/rotate/certificate", null);
            assertThat(rotation.statusCode()).isEqualTo(operates ? 200 : 405);
            assertThat(application.json("/p2p").path("access").asString())
                    .isEqualTo(operates ? "unrestricted" : "read_only");
            assertThat(Stream.of(jmx.getMBeanInfo(name).getOperations())
                            .map(MBeanOperationInfo::getName)
                            .anyMatch("exportEntries"::equals))
                    .isEqualTo(operates);
            assertThat(List.of(
                            application.json("/p2p/maps/resets"),
                            application.json("/p2p/reminders/trials"),
                            jmx.invoke(name, "map", new Object[] {"resets"}, signature),
                            jmx.invoke(name, "reminder", new Object[] {"trials"}, signature)))
                    .allMatch(answer -> answer.toString().contains("secret") == seesData);
        }
    }
}

package io.barrel.p2p.sample.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.Ports;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class FreeSlotTests {

    @TempDir
    private Path directory;

    @AfterEach
    void releaseLocks() {
        FileLocks.releaseAll();
    }

    @Test
    void claimedSlotIsNotGivenAgain() {
        assertThat(FreeSlot.claim(directory)).isZero();
        assertThat(FreeSlot.claim(directory)).isEqualTo(1);
        assertThat(FreeSlot.claim(directory)).isEqualTo(2);
    }

    @Test
    void directoriesHaveSlotsOfTheirOwn() {
        assertThat(FreeSlot.claim(directory.resolve("a"))).isZero();
        assertThat(FreeSlot.claim(directory.resolve("b"))).isZero();
    }

    @Test
    void sameArgumentsLeadToTheNextPorts() {
        int port = Ports.reserve();
        Map<String, Object> given = Map.of("server.port", port, "barrel.p2p.listen-port", port);

        assertThat(ports(given)).containsExactly("" + port, "" + port);
        assertThat(ports(given)).containsExactly("" + (port + 1), "" + (port + 1));
    }

    @Test
    void anyPortStaysAnyPort() {
        assertThat(ports(Map.of("server.port", 0, "barrel.p2p.listen-port", "0")))
                .containsExactly("0", "0");
    }

    @Test
    void pageListensOnLoopbackUnlessThereIsACookie() {
        assertThat(prepared(Map.of()).getProperty("server.address")).isEqualTo("127.0.0.1");
        assertThat(prepared(Map.of("barrel.p2p.cookie", "a secret")).getProperty("server.address"))
                .isNull();
        assertThat(prepared(Map.of("server.address", "::")).getProperty("server.address"))
                .isEqualTo("::");
    }

    private String[] ports(Map<String, Object> given) {
        ConfigurableEnvironment environment = prepared(given);
        return new String[] {
            environment.getRequiredProperty("server.port"), environment.getRequiredProperty("barrel.p2p.listen-port")
        };
    }

    private ConfigurableEnvironment prepared(Map<String, Object> given) {
        ConfigurableEnvironment environment = new StandardEnvironment();
        Map<String, Object> properties = new HashMap<>(given);
        properties.put("sample.directory", directory.toString());
        environment.getPropertySources().addFirst(new MapPropertySource("user", properties));
        new FreeSlot().postProcessEnvironment(environment, new SpringApplication());
        return environment;
    }
}

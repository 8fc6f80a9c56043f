package io.barrel.p2p.spring.boot.test;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** A cached context outlives the temporary directory of the test that has started it. */
@SpringBootTest(classes = TestNodeTests.App.class, webEnvironment = WebEnvironment.NONE)
@DirtiesContext
@Requires(HostFeature.DELETION_OF_OPEN_FILES)
@Tag("long")
class DeletedTestDirectoryTests {

    @TempDir
    static Path directory;

    @DynamicPropertySource
    static void dataDir(DynamicPropertyRegistry properties) {
        properties.add("barrel.p2p.data-dir", () -> directory.resolve("data").toString());
    }

    @Test
    void nodeKeepsRunning(@Autowired BarrelP2p node) throws IOException {
        ReplicatedMap<String, String> map = node.maps().map("m", MapFormat.TEXT, MapFormat.TEXT);
        assertThat(map.put("before", "v")).succeedsWithin(AWAIT_TIMEOUT);

        // A move is a deletion that no write can interrupt.
        Files.move(directory.resolve("data"), directory.resolve("deleted"));

        assertThat(map.put("after", "v")).succeedsWithin(AWAIT_TIMEOUT);
        assertThat(node.failure()).isEmpty();
    }
}

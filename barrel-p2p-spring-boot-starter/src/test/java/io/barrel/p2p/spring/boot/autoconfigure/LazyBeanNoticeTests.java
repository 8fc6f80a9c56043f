package io.barrel.p2p.spring.boot.autoconfigure;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.unscanned.Workers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class LazyBeanNoticeTests {

    @Test
    void beanBehindAnInterfaceIsNamedAndBothFixesWork(@TempDir Path directory, CapturedOutput output) {
        try (NodeApplication lazy = NodeApplication.start(
                WebApplicationType.NONE, List.of(Workers.class), directory, "spring.main.lazy-initialization=true")) {
            assertThat(output).containsOnlyOnce("the lazy beans [byInterface] are unknown");
            assertThat(lazy.context.getBeanFactory().getSingletonNames()).doesNotContain("byInterface", "byClass");

            lazy.context.getBean(P2pTemplate.class).publish("work", "tea");

            for (String bean : List.of("byClass", "eager")) {
                assertThat((Future<?>) lazy.context.getBean(bean)).succeedsWithin(AWAIT_TIMEOUT);
            }
        }
    }
}

package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.P2pTest;
import io.barrel.p2p.test.TestCluster;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/** A lone start for development and a Spring test give no warning and no problem, from start to stop. Real QUIC. */
@Tag("long")
@Tag("extended")
class QuietStartTests {

    private static LogCapture log;

    @BeforeEach
    void captureLog() {
        log = new LogCapture(() -> Thread.currentThread().getName());
    }

    @AfterEach
    void nothingWasAlarming() {
        log.close();
        assertThat(log.isStarted()).isTrue();
        assertThat(log.alarms()).isEmpty();
    }

    @ParameterizedTest(name = "database: {0}")
    @ValueSource(strings = {"none", "mem", "file"})
    void loneStartAndRestart(String database, @TempDir Path directory) {
        for (int start = 0; start < 2; start++) {
            SpringApplicationBuilder application = new SpringApplicationBuilder(Development.class)
                    .web(WebApplicationType.NONE)
                    .initializers(new AttachLog())
                    .properties("barrel.p2p.data-dir=" + directory.resolve("data"));
            if (!database.equals("none")) {
                application
                        .sources(Pool.class)
                        .properties(
                                "barrel.p2p.jdbc.enabled=true",
                                "shop.url=jdbc:h2:" + database + ":" + directory.resolve("shop"));
            }
            if (database.equals("file")) {
                application.properties("barrel.p2p.jdbc.initialize-schema=always");
            }
            // Without it, the copy of the entries into new tables is a warning.
            boolean resets = database.equals("mem");
            if (resets) {
                application.properties("barrel.p2p.jdbc.store.on-conflict=reset");
            }
            try (ConfigurableApplicationContext context = application.run()) {
                assertThat(context.getBean(P2pMaps.class)
                                .map("carts", String.class, String.class)
                                .size())
                        .isEqualTo(resets ? 0 : start);
                workWithoutProblems(context);
                assertThat(context.getBean(BarrelP2p.class).problems().advice())
                        .as("of the default codec")
                        .hasSize(1);
                // These calls are in flight when the application stops.
                context.getBean(Shop.class).order(0);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Plain.class, WithDatabase.class, WithPeers.class, InVirtualTime.class})
    void springTest(Class<? extends Plain> type) throws Exception {
        TestContextManager spring = new TestContextManager(type);
        Plain test = type.getDeclaredConstructor().newInstance();
        Method method = Plain.class.getDeclaredMethod("run", ApplicationContext.class);
        try {
            spring.prepareTestInstance(test);
            for (int repetition = 0; repetition < 2; repetition++) {
                spring.beforeTestMethod(test, method);
                test.run(spring.getTestContext().getApplicationContext());
                spring.afterTestMethod(test, method, null);
            }
        } finally {
            spring.getTestContext().markApplicationContextDirty(null);
        }
    }

    private static void workWithoutProblems(ApplicationContext context) {
        Shop shop = context.getBean(Shop.class);
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().untilAsserted(() -> {
            shop.order(0);
            shop.takeStock();
            context.getBeanProvider(InMemoryCluster.class)
                    .ifAvailable(cluster -> cluster.advance(Duration.ofMinutes(2)));
            assertThat(shop.done).containsExactlyInAnyOrder(Shop.Work.values());
        });
        Problems problems = context.getBean(BarrelP2p.class).problems();
        assertThat(problems.current()).isEmpty();
        problems.skip(Duration.ofHours(1));
        assertThat(problems.current()).as("after all grace periods").isEmpty();
        assertThat(problems.advice()).extracting(Problem::code).isSubsetOf(ProblemCode.CODEC_ARCHIVED);
    }

    @SpringBootTest(classes = Development.class)
    @ContextConfiguration(initializers = AttachLog.class)
    static class Plain {

        void run(ApplicationContext context) {
            context.getBeanProvider(TestCluster.class).ifAvailable(cluster -> {
                cluster.add();
                cluster.awaitConnected();
            });
            workWithoutProblems(context);
        }
    }

    @Import(Pool.class)
    @TestPropertySource(properties = {"barrel.p2p.jdbc.enabled=true", "shop.url=jdbc:h2:mem:quiet"})
    static class WithDatabase extends Plain {}

    @P2pTest
    static class WithPeers extends Plain {}

    @P2pTest(virtualTime = true)
    static class InVirtualTime extends Plain {}

    @EnableAutoConfiguration
    @Import(Shop.class)
    static class Development {}

    static class Pool {

        @Bean
        HikariDataSource dataSource(Environment environment) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(environment.getRequiredProperty("shop.url"));
            return pool;
        }
    }

    static class AttachLog implements ApplicationContextInitializer<ConfigurableApplicationContext> {

        @Override
        public void initialize(ConfigurableApplicationContext context) {
            log.attach();
        }
    }
}

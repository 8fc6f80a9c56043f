package io.barrel.p2p.spring.boot.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.map.ReplicatedMaps;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

class LivePropertiesTests {

    private final ReplicatedMaps maps = mock();

    @ConfigurationProperties("shop")
    static class Shop {

        private int limit = 1;

        public int getLimit() {
            return limit;
        }

        public void setLimit(int limit) {
            this.limit = limit;
        }
    }

    @ConfigurationProperties("shop")
    static class Strict {

        public void setLimit(int limit) {
            throw new IllegalArgumentException("refused: " + limit);
        }
    }

    @EnableConfigurationProperties(Shop.class)
    static class App {}

    @EnableConfigurationProperties
    static class Binding {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void beansFollowWithSpringCloudAndWithout(boolean cloud) {
        ReplicatedMap<String, String> map = mock();
        given(maps.<String, String>map(eq("properties"), any(), any())).willReturn(map);
        ApplicationContextRunner runner =
                new ApplicationContextRunner().withUserConfiguration(App.class).withPropertyValues("shop.limit=2");
        if (cloud) {
            runner = runner.withConfiguration(
                    AutoConfigurations.of(ConfigurationPropertiesRebinderAutoConfiguration.class));
        }
        runner.run(context -> {
            Shop shop = context.getBean(Shop.class);
            ConfigurableApplicationContext application = context.getSourceApplicationContext();
            LiveProperties live = new LiveProperties(application, maps, List.of("shop"), cloud, new Problems(() -> 0));
            // Properties of a test are system properties, or go before all: they win.
            live.changed("shop.limit", "3");
            assertThat(shop.getLimit()).isEqualTo(2);
            context.getEnvironment().getPropertySources().remove("test");
            live.changed("shop.limit", "4");
            assertThat(shop.getLimit()).isEqualTo(4);
            live.changed("shop.limit", "many");
            assertThat(shop.getLimit()).isEqualTo(4);
            live.changed("stock.limit", "5");
            assertThat(context.getEnvironment().containsProperty("stock.limit")).isFalse();
        });
    }

    @Test
    void beanThatRefusesAValueDoesNotKeepOthersFromIt() {
        ReplicatedMap<String, String> map = mock();
        given(maps.<String, String>map(eq("properties"), any(), any())).willReturn(map);
        new ApplicationContextRunner()
                .withBean(Strict.class)
                .withBean(Shop.class)
                .withUserConfiguration(Binding.class)
                .run(context -> {
                    ConfigurableApplicationContext application = context.getSourceApplicationContext();
                    LiveProperties live =
                            new LiveProperties(application, maps, List.of("shop"), false, new Problems(() -> 0));
                    live.changed("shop.limit", "4");
                    assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(4);
                });
    }
}

package io.barrel.p2p.spring.boot.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pServiceAutoConfiguration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

/** Services behind a proxy of their class, with a method that it cannot override. */
@ExtendWith(OutputCaptureExtension.class)
class FinalMethodTests {

    private static final String WARNING = "its proxy cannot intercept it";

    private final MockNode mock = new MockNode();

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    P2pAutoConfiguration.class, P2pServiceAutoConfiguration.class, JacksonAutoConfiguration.class))
            .withUserConfiguration(Proxies.class)
            .withBean(BarrelP2p.class, () -> mock.node);

    @ParameterizedTest
    @ValueSource(classes = {Own.class, Inherited.class, Generic.class, Late.class, WithoutInterface.class})
    void finalMethodSeesTheFieldsOfItsBean(Class<?> service, CapturedOutput output) {
        runner.withUserConfiguration(service).run(context -> {
            assertThat(buy()).isEqualTo("1");
            assertThat(buy()).isEqualTo("2");
            assertThat(AopUtils.isCglibProxy(context.getBean(service))).isTrue();
        });

        assertThat(output).doesNotContain(WARNING);
    }

    @Test
    void finalMethodThatLosesItsAdviceIsNamedAtTheStart(CapturedOutput output) {
        runner.withUserConfiguration(Advised.class).run(context -> {
            assertThat(output).contains("Shop.buy of bean", WARNING, "neither final");
            assertThat(buy()).isEqualTo("1");
        });
    }

    private String buy() {
        return UTF_8.decode(mock.services
                        .call("shop", "{\"method\":\"buy\",\"arguments\":[\"tea\"]}")
                        .toCompletableFuture()
                        .join())
                .toString();
    }

    @EnableAsync(proxyTargetClass = true)
    static class Proxies {}

    public interface Shop {

        int buy(String item);
    }

    public interface ShopOf<T> {

        int buy(T item);
    }

    public static class Stock {

        private final List<String> sold = new ArrayList<>();

        @Async
        public void restock() {}

        final int sell(String item) {
            sold.add(item);
            return sold.size();
        }
    }

    @P2pService("shop")
    public static class Own extends Stock implements Shop {

        @Override
        public final int buy(String item) {
            return sell(item);
        }
    }

    @P2pService("shop")
    public static class Inherited extends Own {}

    @Lazy
    @P2pService("shop")
    public static class Late extends Own {}

    @P2pService("shop")
    public static class Generic extends Stock implements ShopOf<String> {

        @Override
        public final int buy(String item) {
            return sell(item);
        }
    }

    @P2pService("shop")
    public static class WithoutInterface extends Stock {

        public final int buy(String item) {
            return sell(item);
        }
    }

    @P2pService("shop")
    public static class Advised extends Stock implements Shop {

        @Async
        @Override
        public final int buy(String item) {
            return sell(item);
        }
    }
}

package io.barrel.p2p.spring.boot.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.support.GenericApplicationContext;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Applications in which it does not go without saying what reads and writes JSON. */
@ExtendWith(OutputCaptureExtension.class)
class SeveralMappersTests {

    private final MockNode mock = new MockNode();

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    P2pAutoConfiguration.class,
                    P2pListenerAutoConfiguration.class,
                    P2pTemplateAutoConfiguration.class,
                    P2pServiceAutoConfiguration.class,
                    P2pServiceWithoutJsonAutoConfiguration.class,
                    JacksonAutoConfiguration.class))
            .withBean(BarrelP2p.class, () -> mock.node);

    static Stream<Arguments> needy() {
        return Stream.of(
                Arguments.of(Listener.class, "The @P2pListener method Listener.on of bean 'needy'"),
                Arguments.of(Handler.class, "The @P2pHandler method Handler.on of bean 'needy'"),
                Arguments.of(Replying.class, "The @P2pHandler method Replying.on of bean 'needy'"),
                Arguments.of(Service.class, "The @P2pService bean 'needy'"),
                Arguments.of(Client.class, "The client " + Prices.class.getName()));
    }

    @ParameterizedTest
    @MethodSource("needy")
    void beanThatNeedsOneOfTwoMappersNamesBothAndTheFix(Class<?> needy, String who) {
        runner.withUserConfiguration(Two.class)
                .withBean("needy", needy)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining(who + " needs a JsonMapper, and there are 2: 'first' and 'second'."
                                + " Put @Primary on one of them."));
        runner.withUserConfiguration(OneOfTwo.class)
                .withBean("needy", needy)
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void templateNamesBothToo(CapturedOutput output) {
        SpringApplication application = new SpringApplication(Templates.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        ApplicationContextInitializer<GenericApplicationContext> node =
                context -> context.registerBean(BarrelP2p.class, () -> mock.node);
        application.addInitializers(node);

        assertThatThrownBy(() -> application.run().close()).isInstanceOf(RuntimeException.class);

        assertThat(output)
                .contains("required a single bean, but 2 were found:")
                .contains("- first: defined by method 'first'")
                .contains("- second: defined by method 'second'")
                .contains("marking one of the beans as @Primary");
    }

    @Test
    void applicationThatNeedsNoJsonStartsWithTwoMappers() {
        runner.withUserConfiguration(Two.class).withBean(Plain.class).run(context -> {
            assertThat(context).hasNotFailed();
            assertThat(mock.services.offered).isEmpty();
        });
    }

    @Test
    void mappersOfOtherFormatsDoNotCount() {
        runner.withBean("yaml", ObjectMapper.class, ObjectMapper::new)
                .withBean("needy", Listener.class)
                .run(context -> assertThat(context).hasNotFailed().hasSingleBean(P2pTemplate.class));
    }

    @Test
    void beanThatNeedsOneOfTwoConvertersNamesBoth() {
        PayloadConverter converter = (payload, type) -> Map.of();
        runner.withBean("first", PayloadConverter.class, () -> converter)
                .withBean("second", PayloadConverter.class, () -> converter)
                .withBean("needy", Listener.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .isInstanceOf(InvalidMethodException.class)
                        .hasMessageContaining("needs a PayloadConverter, and there are 2: 'first' and 'second'"));
    }

    @Test
    void serviceWithoutAMapperStopsTheStart() {
        ApplicationContextRunner service = runner.withBean("needy", Service.class);
        service.run(context -> assertThat(context).hasNotFailed());
        service.withClassLoader(new FilteredClassLoader(JsonMapper.class))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("[needy] cannot be called", "Add spring-boot-starter-jackson"));
    }

    @Test
    void mapperOfTheParentServes() {
        new ApplicationContextRunner()
                .withBean(JsonMapper.class, JsonMapper::new)
                .run(parent -> new ApplicationContextRunner()
                        .withParent(parent)
                        .withConfiguration(AutoConfigurations.of(
                                P2pAutoConfiguration.class,
                                P2pListenerAutoConfiguration.class,
                                P2pTemplateAutoConfiguration.class,
                                P2pServiceAutoConfiguration.class))
                        .withBean(BarrelP2p.class, () -> mock.node)
                        .withBean(Listener.class)
                        .withBean(Service.class)
                        .run(context -> {
                            assertThat(context).hasNotFailed().hasSingleBean(P2pTemplate.class);
                            assertThat(mock.services.offered).containsOnlyKeys("prices");
                        }));
    }

    static class Two {

        @Bean
        JsonMapper first() {
            return new JsonMapper();
        }

        @Bean
        JsonMapper second() {
            return new JsonMapper();
        }
    }

    @ImportAutoConfiguration({
        P2pAutoConfiguration.class,
        P2pListenerAutoConfiguration.class,
        P2pTemplateAutoConfiguration.class,
        JacksonAutoConfiguration.class
    })
    static class Templates extends Two {

        @Bean
        List<P2pTemplate> senders(P2pTemplate template) {
            return List.of(template);
        }
    }

    static class OneOfTwo {

        @Bean
        @Primary
        JsonMapper first() {
            return new JsonMapper();
        }

        @Bean
        JsonMapper second() {
            return new JsonMapper();
        }
    }

    static class Plain {

        @P2pListener("texts")
        void on(String text) {}

        @P2pHandler("texts")
        String reply(byte[] bytes) {
            return new String(bytes, UTF_8);
        }
    }

    static class Listener {

        @P2pListener("prices")
        void on(Map<String, Integer> prices) {}
    }

    static class Handler {

        @P2pHandler("prices")
        void on(Map<String, Integer> prices) {}
    }

    static class Replying {

        @P2pHandler("prices")
        List<String> on(String item) {
            return List.of(item);
        }
    }

    interface Prices {

        int price(String item);
    }

    @P2pService("prices")
    static class Service implements Prices {

        @Override
        public int price(String item) {
            return 1;
        }
    }

    static class Client {

        Client(P2pClients clients) {
            clients.client(Prices.class, "prices");
        }
    }
}

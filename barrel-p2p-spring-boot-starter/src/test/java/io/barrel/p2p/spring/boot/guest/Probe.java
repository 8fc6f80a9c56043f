package io.barrel.p2p.spring.boot.guest;

import io.barrel.p2p.event.PeerUp;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.context.metrics.buffering.BufferingApplicationStartup;
import org.springframework.boot.context.metrics.buffering.StartupTimeline.TimelineEvent;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.metrics.StartupStep;
import org.springframework.core.type.MethodMetadata;
import org.springframework.util.ClassUtils;

/** Starts the application that its first argument names, and prints facts about it. It runs without the starter too. */
final class Probe {

    static final String FACT = "FACT ";
    static final String PORT = "PORT ";
    static final String PEER_UP = "HEARD PeerUp";

    /** Begins a fact about something that the starter may add, though not in the place of something else. */
    static final String OWN = "the starter's ";

    private static final String PACKAGE = "io.barrel.p2p.";

    private final ConfigurableListableBeanFactory beans;

    private Probe(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    public static void main(String[] arguments) throws ClassNotFoundException {
        SpringApplication application = new SpringApplication(Class.forName(arguments[0]));
        if (ClassUtils.isPresent(PACKAGE + "event.PeerUp", null)) {
            application.addPrimarySources(List.of(PeerListener.class));
        }
        BufferingApplicationStartup startup = new BufferingApplicationStartup(Integer.MAX_VALUE);
        application.setApplicationStartup(startup);
        ConfigurableApplicationContext context = application.run();

        Probe probe = new Probe(context.getBeanFactory());
        probe.printBeans();
        probe.printEarlyBeans(startup);
        probe.printConditions();
        System.out.println(PORT + context.getEnvironment().getRequiredProperty("local.server.port"));
    }

    private void printBeans() {
        beans.getBeanNamesIterator().forEachRemaining(name -> {
            Object bean = beans.getSingleton(name);
            print("bean " + name, isOwn(name), bean == null ? "not created" : describe(bean));
        });
    }

    /** Steps are listed as they end, and "post-process" ends when all post-processors are registered. */
    private void printEarlyBeans(BufferingApplicationStartup startup) {
        startup.getBufferedTimeline().getEvents().stream()
                .map(TimelineEvent::getStartupStep)
                .takeWhile(step -> !step.getName().equals("spring.context.beans.post-process"))
                .filter(step -> step.getName().equals("spring.beans.instantiate"))
                .flatMap(step -> StreamSupport.stream(step.getTags().spliterator(), false))
                .filter(tag -> tag.getKey().equals("beanName"))
                .map(StartupStep.Tag::getValue)
                .forEach(name -> print("early bean " + name, isOwn(name) && mustBeEarly(name), "created"));
    }

    private void printConditions() {
        ConditionEvaluationReport.get(beans).getConditionAndOutcomesBySource().forEach((source, outcomes) -> {
            if (outcomes.isFullMatch()) {
                print("condition " + source, source.startsWith(PACKAGE), "matched");
            }
        });
    }

    private boolean mustBeEarly(String name) {
        Object bean = beans.getSingleton(name);
        return bean instanceof BeanPostProcessor
                || bean instanceof BeanFactoryPostProcessor
                || bean instanceof EventListenerFactory
                || bean instanceof ConfigurationPropertiesBindHandlerAdvisor;
    }

    /** Whether the starter has declared the bean, or its class. */
    private boolean isOwn(String name) {
        if (beans.containsBeanDefinition(name)
                && beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition) {
            MethodMetadata method = definition.getFactoryMethodMetadata();
            if (method != null) {
                return method.getDeclaringClassName().startsWith(PACKAGE);
            }
        }
        Class<?> type = beans.getType(name, false);
        return type != null && type.getName().startsWith(PACKAGE);
    }

    private static String describe(Object bean) {
        return bean instanceof Advised proxy
                ? name(bean.getClass()) + " advised by "
                        + Stream.of(proxy.getAdvisors())
                                .map(Advisor::getAdvice)
                                .map(advice -> name(advice.getClass()))
                                .toList()
                : name(bean.getClass());
    }

    /** The name of a class, without the parts that differ from run to run. */
    private static String name(Class<?> type) {
        return Proxy.isProxyClass(type)
                ? "proxy of " + List.of(type.getInterfaces())
                : type.getName().replaceFirst("(\\$\\$(Lambda|SpringCGLIB)).*", "$1");
    }

    private static void print(String subject, boolean own, String fact) {
        System.out.println(FACT + subject + "\t" + (own ? OWN : "") + fact);
    }

    static class PeerListener {

        @EventListener(PeerUp.class)
        void onPeerUp() {
            System.out.println(PEER_UP);
        }
    }
}

package io.barrel.p2p.spring.boot.test;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.runtime.engine.SpringTestNode;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;

/**
 * Overrides the properties in the application's configuration that decide where its node listens and which nodes it
 * meets, and gives the node a directory that is deleted with the context. The test's own values override both.
 *
 * @param output the directories with the test's own files
 */
record TestNodeContextCustomizer(TestOutput output) implements ContextCustomizer {

    private static final Logger logger = LoggerFactory.getLogger(TestNodeContextCustomizer.class);

    private static final String SOURCE = "p2pTestNode";
    private static final String DIRECTORY = "p2pTestDirectory";
    private static final String DATA_DIR = P2pProperties.PREFIX + ".data-dir";
    private static final String JDBC = P2pProperties.PREFIX + ".jdbc.enabled";
    private static final String JDBC_DISCOVERY = P2pProperties.PREFIX + ".jdbc.discovery.enabled";

    private static final String DURING_PARTITION = P2pProperties.PREFIX + ".claim.during-partition";
    private static final String CLUSTER_NAME = P2pProperties.PREFIX + ".cluster-name";

    /** The class is named as text, because no other package may import {@code autoconfigure}. */
    private static final String CONNECTION_DETAILS = "io.barrel.p2p.spring.boot.autoconfigure.P2pConnectionDetails";

    /** A test that sets one of these joins other nodes, and needs their cluster name. */
    private static final Set<String> SEED_PROPERTIES = Set.of(
            "contact-nodes",
            "discovery.dir",
            "discovery.static.contacts",
            "discovery.static.file",
            "discovery.dns.names");

    /** Set to an empty value, so that their defaults apply. */
    private static final Set<String> ISOLATED_PROPERTIES = Set.of(
            "contact-nodes",
            "discovery.backends",
            "discovery.dir",
            "discovery.static.contacts",
            "discovery.static.file",
            "discovery.dns.names",
            "listen-port",
            "advertise-address",
            "auth.key-dir",
            "tls.cert-dir");

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration mergedConfig) {
        if (context.getBeanFactory() instanceof BeanDefinitionRegistry registry) {
            RootBeanDefinition directory = new RootBeanDefinition(TestDirectory.class);
            directory.setLazyInit(true);
            registry.registerBeanDefinition(DIRECTORY, directory);
            // Only when post-processors run are all properties of the test set.
            context.addBeanFactoryPostProcessor(beans -> isolate(beans, context));
            context.addApplicationListener(new ScheduledWorkNotice(context));
        }
    }

    private void isolate(ConfigurableListableBeanFactory beans, ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        if (beans.getBeanNamesForType(P2pProperties.class, true, false).length == 0) {
            return;
        }
        stayOnLoopback(beans);
        TestPropertyOverrides written = new TestPropertyOverrides(environment, output);
        Map<String, Object> values = new TreeMap<>();
        Set<String> unused = new TreeSet<>();
        for (String name : ISOLATED_PROPERTIES) {
            String property = P2pProperties.PREFIX + "." + name;
            if (!written.aboveApplication(property)) {
                Map<String, Object> ofTest = written.inFiles(property);
                values.putAll(ofTest.isEmpty() ? Map.of(property, "") : ofTest);
                if (ofTest.isEmpty() && written.belowTest(property)) {
                    unused.add(property);
                }
            }
        }
        boolean asksForDiscovery = written.byTest(JDBC) || written.byTest(JDBC_DISCOVERY);
        boolean hasDatabase = beans.getBeanNamesForType(Database.class, true, false).length > 0;
        boolean isolated = !namesSeeds(written, beans, environment) && !(hasDatabase && written.byTest(CLUSTER_NAME));
        if (isolated) {
            RootBeanDefinition node = new RootBeanDefinition(IsolatedNode.class, () -> new IsolatedNode(context));
            ((BeanDefinitionRegistry) beans).registerBeanDefinition("p2pIsolatedNode", node);
        }
        if (hasDatabase && isolated) {
            renameCluster(beans, asksForDiscovery);
            unused.add(CLUSTER_NAME);
        } else if (written.belowTest(JDBC) && !asksForDiscovery) {
            values.put(JDBC_DISCOVERY, false);
            unused.add(JDBC_DISCOVERY);
        }
        if (hasDatabase && !written.byTest(DURING_PARTITION)) {
            // Another context, or a run that was killed, may hold a lease.
            values.put(DURING_PARTITION, "availability");
        }
        if (!written.aboveApplication(DATA_DIR)) {
            Map<String, Object> ofTest = written.inFiles(DATA_DIR);
            values.putAll(ofTest.isEmpty() ? Map.of(DATA_DIR, temporary(beans)) : ofTest);
        }
        add(environment.getPropertySources(), new MapPropertySource(SOURCE, values));
        if (!unused.isEmpty()) {
            logger.atInfo().log(
                    "In a test the node joins no cluster unless the test configures it: {} of the application's"
                            + " configuration is ignored",
                    String.join(", ", unused));
        }
    }

    /** A test needs no cookie, even if the application's settings reach beyond this host, and waits for no member. */
    private static void stayOnLoopback(ConfigurableListableBeanFactory beans) {
        beans.addBeanPostProcessor(new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String beanName) {
                return bean instanceof BarrelP2pConfig config
                        ? config.toBuilder().with(SpringTestNode.INSTANCE).build()
                        : bean;
            }
        });
    }

    /** Renames the cluster in the configuration bean, not by the property: the application may set the name in code. */
    private static void renameCluster(ConfigurableListableBeanFactory beans, boolean shared) {
        RootBeanDefinition name = new RootBeanDefinition(TestClusterName.class);
        name.getConstructorArgumentValues().addIndexedArgumentValue(0, shared);
        name.setAutowireMode(RootBeanDefinition.AUTOWIRE_CONSTRUCTOR);
        ((BeanDefinitionRegistry) beans).registerBeanDefinition("p2pTestClusterName", name);
        beans.addBeanPostProcessor(new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String beanName) {
                return bean instanceof BarrelP2pConfig config
                        ? beans.getBean(TestClusterName.class).applyTo(config)
                        : bean;
            }
        });
    }

    private boolean namesSeeds(
            TestPropertyOverrides written, ConfigurableListableBeanFactory beans, ConfigurableEnvironment environment) {
        return SEED_PROPERTIES.stream()
                        .map(name -> P2pProperties.PREFIX + "." + name)
                        .anyMatch(property -> written.byTest(property) && !"".equals(environment.getProperty(property)))
                || Stream.of(beans.getBeanNamesForType(
                                ClassUtils.resolveClassName(
                                        CONNECTION_DETAILS, getClass().getClassLoader()),
                                true,
                                false))
                        .anyMatch(bean -> isOfTest(beans, bean));
    }

    private boolean isOfTest(ConfigurableListableBeanFactory beans, String bean) {
        String factory = beans.containsBeanDefinition(bean)
                ? beans.getBeanDefinition(bean).getFactoryBeanName()
                : null;
        Class<?> type = beans.getType(factory == null ? bean : factory, false);
        return type != null
                && !output.directories().isEmpty()
                && output.equals(TestOutput.of(ClassUtils.getUserClass(type)));
    }

    private static String temporary(BeanFactory beans) {
        return beans.getBean(DIRECTORY, TestDirectory.class).path().toString();
    }

    private static void add(MutablePropertySources sources, MapPropertySource added) {
        if (sources.contains(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)) {
            sources.addBefore(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, added);
        } else {
            sources.addLast(added);
        }
    }
}

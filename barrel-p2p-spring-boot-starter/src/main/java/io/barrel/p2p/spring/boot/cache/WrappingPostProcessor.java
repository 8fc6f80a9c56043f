package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.NativeDetector;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Applies {@link P2pCaches#wrap} to the cache manager beans. Each becomes a proxy of its own class, so that it can
 * still be injected by that. A second bean would not do: whoever injected the first would evict only on this node.
 */
@SuppressWarnings("NullAway.Init") // Spring calls the setters first
final class WrappingPostProcessor implements BeanPostProcessor, BeanFactoryAware, EnvironmentAware {

    private ConfigurableListableBeanFactory beans;
    private Environment environment;

    @Override
    public void setBeanFactory(BeanFactory beanFactory) {
        this.beans = (ConfigurableListableBeanFactory) beanFactory;
    }

    @Override
    public void setEnvironment(Environment environment) {
        this.environment = environment;
    }

    /** Whether it is a singleton of the application, all of whose methods a proxy can pass on. */
    static boolean canWrap(ConfigurableListableBeanFactory beans, String name, CacheManager manager) {
        Class<?> type = ClassUtils.getUserClass(manager);
        return beans.containsBeanDefinition(name)
                && beans.getBeanDefinition(name).isAutowireCandidate()
                && beans.isSingleton(name)
                && !(manager instanceof ScopedObject)
                && (Proxy.isProxyClass(type) || !hasFinalParts(type))
                && !hasFinalParts(
                        ClassUtils.getMethod(type, "getCache", String.class).getReturnType());
    }

    /** Java requires {@code final} for {@code @SafeVarargs}. Such a method of Cache2k only calls another one. */
    private static boolean hasFinalParts(Class<?> type) {
        return Modifier.isFinal(type.getModifiers())
                || Arrays.stream(type.getMethods())
                        .filter(method -> method.getDeclaringClass() != Object.class
                                && !method.isAnnotationPresent(SafeVarargs.class))
                        .anyMatch(method -> Modifier.isFinal(method.getModifiers()));
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof CacheManager local)
                || !LocalCacheManagers.mayBeLocal(local)
                || !canWrap(beans, name, local)
                || !CacheOptions.wraps(environment, wrapsByDefault(name, local))) {
            return bean;
        }
        P2pCaches caches = beans.getBean(P2pCaches.class);
        if (caches.isWrapped(local)) {
            return bean;
        }
        CacheManager wrapped = caches.wrap(local);
        ProxyFactory proxy = forwarding(local, CacheManager.class, wrapped);
        proxy.addAdvisor(0, new DefaultPointcutAdvisor(new CovariantGetCache(), (MethodInterceptor) call -> {
            String cacheName = (String) Objects.requireNonNull(call.getArguments()[0]);
            Cache cache = wrapped.getCache(cacheName);
            return cache == null
                    ? null
                    : forwarding(Objects.requireNonNull(local.getCache(cacheName)), Cache.class, cache)
                            .getProxy(beans.getBeanClassLoader());
        }));
        // Saves the look-up of the advice in each call.
        proxy.setFrozen(true);
        return proxy.getProxy(beans.getBeanClassLoader());
    }

    /** Whether this is a Spring test whose node joins no cluster. It may spy on caches, or look into them. */
    static boolean isIsolatedTest(ConfigurableListableBeanFactory beans) {
        return beans.containsBeanDefinition("p2pIsolatedNode");
    }

    /** A native image cannot create the proxy. A manager whose problem is acknowledged is meant to be local. */
    private boolean wrapsByDefault(String name, CacheManager manager) {
        List<String> acknowledged = Binder.get(environment)
                .bind(P2pProperties.PREFIX + ".problems.acknowledged", Bindable.listOf(String.class))
                .orElseGet(List::of);
        return !NativeDetector.inNativeImage()
                && !isIsolatedTest(beans)
                && !ProblemCode.EVICTIONS_LOCAL.acknowledgedBy(acknowledged).test(name)
                && HeapManagers.includes(manager);
    }

    /** For a proxy of the class of the target, which calls the wrapper for the methods of the interface. */
    private static <T> ProxyFactory forwarding(T target, Class<T> api, T wrapper) {
        ProxyFactory proxy = new ProxyFactory(target);
        proxy.setProxyTargetClass(true);
        // Otherwise Spring warns of the final methods that canWrap accepts.
        proxy.setOptimize(true);
        proxy.addAdvice((MethodInterceptor) call -> {
            // Each call of a cached method comes here, so it must not look a method up.
            if (wrapper instanceof CacheManager manager && isGetCache(call.getMethod())) {
                return manager.getCache((String) Objects.requireNonNull(call.getArguments()[0]));
            }
            Method method = ClassUtils.getMethodIfAvailable(
                    api, call.getMethod().getName(), call.getMethod().getParameterTypes());
            if (method != null) {
                return AopUtils.invokeJoinpointUsingReflection(wrapper, method, call.getArguments());
            }
            Object result = call.proceed();
            if (wrapper instanceof WrappedCacheManager manager
                    && call.getMethod().getName().equals("removeCache")
                    && call.getArguments().length == 1
                    && call.getArguments()[0] instanceof String name) {
                manager.onRemoved(name);
            }
            return result;
        });
        return proxy;
    }

    private static boolean isGetCache(Method method) {
        return method.getName().equals("getCache")
                && method.getParameterCount() == 1
                && method.getParameterTypes()[0] == String.class;
    }

    /** A {@code getCache} that must return the class of its provider, as that of Cache2k. */
    private static final class CovariantGetCache extends StaticMethodMatcherPointcut {

        @Override
        public boolean matches(Method method, Class<?> type) {
            return isGetCache(method) && method.getReturnType() != Cache.class;
        }
    }
}

package io.barrel.p2p.spring.boot.lock;

import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.LifecycleMethods;
import io.barrel.p2p.spring.boot.internal.method.MethodRegistrar;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;

/** Checks the {@link P2pLock} methods at the start, and has the node take part in locks if there are any. */
final class LockRegistrar extends MethodRegistrar<P2pLock> {

    private final Supplier<P2pLocks> locks;
    private boolean isUsed;

    LockRegistrar(ConfigurableListableBeanFactory beans, Supplier<P2pLocks> locks) {
        super(beans, P2pLock.class, 0);
        this.locks = locks;
    }

    @Override
    protected void found(Map<AnnotatedMethod, P2pLock> methods) {
        methods.forEach((method, annotation) -> {
            LifecycleMethods.refuse(
                    method, LockedMethod.UNGUARDED, "Use @EventListener(ContextClosedEvent.class) instead.");
            LockedMethod.of(method, annotation);
            if (!method.isAdvisedBy(LockInterceptor.class)) {
                throw method.invalid(
                        "would run " + LockedMethod.UNGUARDED + ", because its bean has no proxy that takes the lock",
                        "Do not let a post-processor depend on the bean, and use a context with auto-configuration.");
            }
            isUsed = true;
        });
    }

    @Override
    @SuppressWarnings("ReturnValueIgnored") // creating the bean has the effect
    protected void registerAll() {
        if (isUsed) {
            locks.get();
        }
    }

    @Override
    protected LockRegistrar of(ConfigurableApplicationContext child) {
        return new LockRegistrar(child.getBeanFactory(), locks);
    }
}

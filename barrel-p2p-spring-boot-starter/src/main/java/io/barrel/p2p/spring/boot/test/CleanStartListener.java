package io.barrel.p2p.spring.boot.test;

import io.barrel.p2p.BarrelP2p;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.Order;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.util.Assert;

/** Empties the node for {@link P2pCleanStart}, before Spring's listeners for transactions (4000) and SQL scripts. */
@Order(3900)
final class CleanStartListener implements TestExecutionListener {

    @Override
    public void beforeTestMethod(TestContext test) throws InterruptedException {
        if (!TestContextAnnotationUtils.hasAnnotation(test.getTestClass(), P2pCleanStart.class)) {
            return;
        }
        ApplicationContext context = test.getApplicationContext();
        if (context.getBeanProvider(BarrelP2p.class).getIfAvailable() != null) {
            IsolatedNode node = context.getBeanProvider(IsolatedNode.class).getIfAvailable();
            Assert.state(node != null, IsolatedNode.REFUSAL);
            // Virtual time must belong to this thread before the node stops.
            context.getBeanProvider(VirtualTimeLifecycle.class).ifAvailable(VirtualTimeLifecycle::start);
            node.restartEmpty();
        }
    }
}

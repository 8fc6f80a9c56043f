package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;

/** Publishes node events in place of Spring's default multicaster. Each listener is called, even if another throws. */
final class NodeEventMulticaster extends SimpleApplicationEventMulticaster {

    /** Creates a multicaster for all listeners of a context, including those only created by their first event. */
    static NodeEventMulticaster of(AbstractApplicationContext context) {
        NodeEventMulticaster listeners = new NodeEventMulticaster();
        listeners.setBeanFactory(context.getBeanFactory());
        context.getApplicationListeners().forEach(listeners::addApplicationListener);
        for (String bean : context.getBeanNamesForType(ApplicationListener.class, true, false)) {
            listeners.addApplicationListenerBean(bean);
        }
        return listeners;
    }

    @Override
    protected void invokeListener(ApplicationListener<?> listener, ApplicationEvent event) {
        ApplicationCode.run(
                () -> super.invokeListener(listener, event),
                failure -> NodeEventListenerFactory.logFailure(listener, (NodeApplicationEvent<?>) event, failure));
    }
}

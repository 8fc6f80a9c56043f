package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;

/** Publishes node events in place of Spring's default multicaster. Each listener is called, even if another throws. */
final class NodeEventMulticaster extends SimpleApplicationEventMulticaster {

    /** Creates a multicaster for all listeners of a context, including those only created by their first event. */
    static NodeEventMulticaster of(AbstractApplicationContext context) {
        NodeEventMulticaster listeners = new NodeEventMulticaster();
        listeners.setBeanFactory(context.getBeanFactory());
        // These are the only public methods that list what Spring's multicaster has. They remove nothing here.
        ApplicationEventMulticaster spring = context.getBean(
                AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME, ApplicationEventMulticaster.class);
        spring.removeApplicationListeners(listener -> {
            listeners.addApplicationListener(listener);
            return false;
        });
        spring.removeApplicationListenerBeans(bean -> {
            listeners.addApplicationListenerBean(bean);
            return false;
        });
        return listeners;
    }

    @Override
    protected void invokeListener(ApplicationListener<?> listener, ApplicationEvent event) {
        ApplicationCode.run(
                () -> super.invokeListener(listener, event),
                failure -> NodeEventListenerFactory.logFailure(listener, (NodeApplicationEvent<?>) event, failure));
    }
}

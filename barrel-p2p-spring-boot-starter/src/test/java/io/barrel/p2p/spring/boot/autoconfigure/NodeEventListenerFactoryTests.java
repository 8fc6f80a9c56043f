package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.P2pEvent;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;

class NodeEventListenerFactoryTests {

    interface Listeners<T> {

        @EventListener
        void exact(MemberUp event);

        @EventListener
        void family(P2pEvent event);

        @EventListener
        void all(NodeEvent event);

        @EventListener
        void anything(Object event);

        @EventListener
        void records(Record event);

        @EventListener
        void serializable(Serializable event);

        @EventListener
        void variable(T event);

        @EventListener
        void carrier(ApplicationEvent event);

        @EventListener
        void anyPayload(PayloadApplicationEvent<?> event);

        @EventListener
        void ourPayload(PayloadApplicationEvent<? extends NodeEvent> event);

        @EventListener({String.class, MemberUp.class})
        void listed();

        @EventListener(String.class)
        void otherListed(Object event);

        @EventListener
        void otherPayload(PayloadApplicationEvent<String> event);

        @EventListener
        void otherInterface(List<MemberUp> event);

        @EventListener
        void ofSpring(ContextRefreshedEvent event);
    }

    @Test
    void takesOnlyTheMethodsToWhichSpringDeliversAnEventOfTheNode() {
        ResolvableType event = ResolvableType.forClassWithGenerics(NodeApplicationEvent.class, MemberUp.class);
        for (Method method : Listeners.class.getMethods()) {
            var ofSpring = new ApplicationListenerMethodAdapter("bean", Listeners.class, method);
            assertThat(new NodeEventListenerFactory().supportsMethod(method))
                    .as(method.getName())
                    .isEqualTo(ofSpring.supportsEventType(event));
        }
    }
}

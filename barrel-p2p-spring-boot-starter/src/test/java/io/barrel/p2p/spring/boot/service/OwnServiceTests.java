package io.barrel.p2p.spring.boot.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;

class OwnServiceTests {

    @Test
    void applicationCallsItsOwnServiceBeforeItOffersIt(@TempDir Path directory) {
        try (NodeApplication application =
                NodeApplication.start(WebApplicationType.NONE, List.of(Echoing.class, Caller.class), directory)) {
            Caller caller = application.context.getBean(Caller.class);

            assertThat(caller.echo.echo("after run")).isEqualTo("after run");
            assertThat(caller.answers).containsExactly("runner, offered: []", "ready, offered: []");
        }
    }

    public interface Echo {

        String echo(String text);
    }

    @P2pService("echo")
    static class Echoing implements Echo {

        @Override
        public String echo(String text) {
            return text;
        }
    }

    static class Caller implements ApplicationRunner {

        private final List<String> answers = new ArrayList<>();
        private final Echo echo;
        private final BarrelP2p node;

        Caller(P2pClients clients, BarrelP2p node) {
            this.echo = clients.client(Echo.class, "echo");
            this.node = node;
        }

        @Override
        public void run(ApplicationArguments arguments) {
            call("runner");
        }

        @EventListener(ApplicationReadyEvent.class)
        void ready() {
            call("ready");
        }

        private void call(String when) {
            answers.add(echo.echo(when) + ", offered: " + node.services().lookup("echo"));
        }
    }
}

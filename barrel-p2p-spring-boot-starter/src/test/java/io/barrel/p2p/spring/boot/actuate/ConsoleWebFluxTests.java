package io.barrel.p2p.spring.boot.actuate;

import org.junit.jupiter.api.Tag;
import org.springframework.boot.WebApplicationType;

@Tag("long")
@Tag("extended")
class ConsoleWebFluxTests extends ConsoleContract {

    ConsoleWebFluxTests() {
        super(WebApplicationType.REACTIVE);
    }
}

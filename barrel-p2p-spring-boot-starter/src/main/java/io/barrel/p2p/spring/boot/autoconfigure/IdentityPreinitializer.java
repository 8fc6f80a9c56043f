package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import java.security.SecureRandom;
import org.springframework.boot.autoconfigure.preinitialize.BackgroundPreinitializer;

/**
 * Loads what identities need while Spring Boot starts other things. The JVM checks the signature of Bouncy Castle's jar
 * when its first class is loaded, which would be a third of the start of the node.
 */
final class IdentityPreinitializer implements BackgroundPreinitializer {

    @Override
    public void preinitialize() {
        NodeIdentity.generate(new SecureRandom());
    }
}

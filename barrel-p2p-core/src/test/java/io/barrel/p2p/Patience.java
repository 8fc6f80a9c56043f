package io.barrel.p2p;

import io.barrel.testsupport.Timeouts;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Sets the default timeout of {@code await()} to what a busy machine may need. */
public final class Patience implements BeforeAllCallback {

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(Timeouts.AWAIT_TIMEOUT);
    }
}

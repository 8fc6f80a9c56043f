package io.barrel.p2p.spring.boot.map;

import io.barrel.p2p.internal.base.text.Redaction;
import org.springframework.beans.factory.DisposableBean;

/** Lets values into the log for as long as an application with {@code show-values} runs. */
final class RedactionSwitch implements DisposableBean {

    private final boolean shown;

    RedactionSwitch(boolean shown) {
        this.shown = shown;
        if (shown) {
            Redaction.showValues();
        }
    }

    @Override
    public void destroy() {
        if (shown) {
            Redaction.hideValues();
        }
    }
}

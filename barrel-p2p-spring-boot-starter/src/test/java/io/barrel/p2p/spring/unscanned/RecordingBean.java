package io.barrel.p2p.spring.unscanned;

import io.barrel.p2p.spring.boot.listener.P2pListener;
import java.util.ArrayList;
import java.util.List;

/** Has a method that no class of another package can override, and so no proxy. */
public abstract class RecordingBean {

    private final List<String> received = new ArrayList<>();

    @P2pListener("news")
    void on(String text) {
        received.add(text);
    }

    public List<String> received() {
        return received;
    }
}

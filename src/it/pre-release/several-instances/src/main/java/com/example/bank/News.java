package com.example.bank;

import io.barrel.p2p.spring.boot.listener.P2pListener;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

@RestController
class News {

    private final Set<SseEmitter> browsers = ConcurrentHashMap.newKeySet();

    @GetMapping("/news")
    SseEmitter subscribe() {
        SseEmitter browser = new SseEmitter();
        browser.onCompletion(() -> browsers.remove(browser));
        browsers.add(browser);
        return browser;
    }

    @P2pListener(topic = "news")
    void forward(String text) {
        for (SseEmitter browser : browsers) {
            try {
                browser.send(text);
            } catch (IOException | IllegalStateException gone) {
                browsers.remove(browser);
            }
        }
    }
}

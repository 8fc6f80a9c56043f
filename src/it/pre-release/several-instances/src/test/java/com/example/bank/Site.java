package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/** Where requests go: an instance or the balancer. */
interface Site {

    HttpClient HTTP = HttpClient.newHttpClient();

    int port();

    default String send(String method, String path) {
        HttpResponse<String> response = send(HTTP, method, path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    default HttpResponse<String> send(HttpClient browser, String method, String path) {
        return browser.sendAsync(request(method, path), BodyHandlers.ofString()).join();
    }

    default HttpRequest request(String method, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
                .method(method, BodyPublishers.noBody())
                .build();
    }
}

package io.barrel.p2p.spring.boot.jdbc.released;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A client of the {@link Inbox} that has subscribed to its user's queue. Its HTTP session has the user's name. */
final class Browser implements WebSocket.Listener {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    final String user;

    /** The body of the first message. */
    final CompletableFuture<String> message = new CompletableFuture<>();

    /** The status with which the server has closed the WebSocket. */
    final CompletableFuture<Integer> closed = new CompletableFuture<>();

    private final CompletableFuture<Boolean> connected = new CompletableFuture<>();
    private final String cookie;
    private final StringBuilder frame = new StringBuilder();

    Browser(int port, String user) {
        this.user = user;
        this.cookie = "SESSION=" + Base64.getEncoder().encodeToString(user.getBytes(UTF_8));
        HTTP.newWebSocketBuilder()
                .header("Cookie", cookie)
                .buildAsync(URI.create("ws://127.0.0.1:" + port + "/socket?" + user), this)
                .thenCompose(socket -> socket.sendText("CONNECT\naccept-version:1.2\n\n\0", true))
                // Spring's registry of users misses a subscription that comes earlier.
                .thenCombine(connected, (socket, any) -> socket)
                .thenCompose(socket -> socket.sendText("SUBSCRIBE\nid:1\ndestination:/user/queue/inbox\n\n\0", true))
                .orTimeout(LONG_AWAIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /** Ends the HTTP session on the instance with that port, and returns the status of the response. */
    CompletableFuture<Integer> logOut(int port) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/logout"))
                .header("Cookie", cookie)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.discarding()).thenApply(HttpResponse::statusCode);
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
        frame.append(part);
        if (last) {
            if (frame.indexOf("CONNECTED\n") == 0) {
                connected.complete(true);
            } else if (frame.indexOf("MESSAGE\n") == 0) {
                message.complete(frame.substring(frame.indexOf("\n\n") + 2, frame.length() - 1));
            }
            frame.setLength(0);
        }
        socket.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
        closed.complete(status);
        return null;
    }
}

package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;

class P2pEndpointWebMvcTests extends P2pEndpointContract {

    P2pEndpointWebMvcTests() {
        super(WebApplicationType.SERVLET);
    }

    /** Of a body whose length is known nothing is sent: it is refused before it is read. */
    @ParameterizedTest
    @CsvSource({"Content-Length: 104857600, 0", "Transfer-Encoding: chunked, 1048577"})
    void bodyThatNoOperationNeedsIsRefused(String length, int sent) throws IOException {
        unrestricted = true;
        URI uri = uri("/actuator/p2p/membership/join");
        try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
            socket.setSoTimeout(15_000);
            OutputStream out = socket.getOutputStream();
            String head = "POST " + uri.getPath() + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                    + length + "\r\n\r\n" + (sent == 0 ? "" : Integer.toHexString(sent) + "\r\n");
            out.write(head.getBytes(StandardCharsets.US_ASCII));
            out.write(new byte[sent]);
            out.flush();
            assertThat(answer(socket.getInputStream(), "x-ndjson.\"}"))
                    .startsWith("HTTP/1.1 413")
                    .contains("{\"error\":\"too_large\",");
        }
    }

    private static String answer(InputStream in, String end) throws IOException {
        StringBuilder answer = new StringBuilder();
        for (int next = in.read(); next >= 0 && answer.indexOf(end) < 0; next = in.read()) {
            answer.append((char) next);
            if (answer.indexOf(end) >= 0) {
                break;
            }
        }
        return answer.toString();
    }

    @Test
    void bodyOfUnknownLengthIsRead() {
        unrestricted = true;
        HttpRequest request = HttpRequest.newBuilder(uri("/actuator/p2p/membership/join"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.fromPublisher(BodyPublishers.ofString("{\"nothing\": 1}")))
                .build();
        assertThat(exchange(request).body()).contains("missing_parameter");
    }
}

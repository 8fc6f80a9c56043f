package io.barrel.p2p.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.gossip.GossipException;
import io.barrel.p2p.sample.MessageBoard.Post;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

class MessageControllerTests {

    private final P2pTemplate template = mock();
    private final MessageBoard board = new MessageBoard(template, mock(), new EventFeed());
    private final MockMvcTester mvc = MockMvcTester.of(new MessageController(board));

    @Test
    void messageInFlightIsAccepted() {
        given(template.publish(anyString(), any(Post.class))).willReturn(CompletableFuture.completedFuture(null));

        assertThat(post("{\"text\": \"hello\"}")).hasStatus(202);
        verify(template).publish(anyString(), any(Post.class));
    }

    @Test
    void messageThatCannotBeSentIsUnavailableWithAReason() {
        given(template.publish(anyString(), any(Post.class)))
                .willReturn(CompletableFuture.failedFuture(new GossipException("The node is not running")));

        assertThat(post("{\"text\": \"hello\"}"))
                .hasStatus(503)
                .bodyJson()
                .extractingPath("$.detail")
                .isEqualTo("The node is not running");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"text\": null}", "{\"text\": \"  \"}"})
    void messageWithoutATextIsRefusedWithAReason(String json) {
        assertThat(post(json))
                .hasStatus(400)
                .bodyJson()
                .extractingPath("$.detail")
                .asString()
                .contains("1 to 500 characters");
        verify(template, never()).publish(anyString(), any());
    }

    @Test
    void pictureThatWasNotUploadedHereIsRefused() {
        assertThat(post("{\"text\": \"hello\", \"picture\": \"" + UUID.randomUUID() + "\"}"))
                .hasStatus(400)
                .bodyJson()
                .extractingPath("$.detail")
                .isEqualTo("this node does not have the picture");
        verify(template, never()).publish(anyString(), any());
    }

    @Test
    void formOfAnotherSiteIsRefused() {
        assertThat(mvc.post()
                        .uri("/api/messages")
                        .contentType(MediaType.APPLICATION_FORM_URLENCODED)
                        .content("text=hello"))
                .hasStatus(415);
        verify(template, never()).publish(anyString(), any());
    }

    @Test
    void messagesThatArrivedAreListedOldestFirst() {
        Instant at = Instant.parse("2026-01-02T03:04:05Z");
        board.on(new Post("one", at, null), NodeId.of("a@host"));
        board.on(new Post("<b>two</b>", at, null), NodeId.of("b@host"));

        assertThat(mvc.get().uri("/api/messages")).hasStatusOk().bodyJson().isStrictlyEqualTo("""
                [{"from": "a@host", "at": "2026-01-02T03:04:05Z", "text": "one", "picture": null},
                 {"from": "b@host", "at": "2026-01-02T03:04:05Z", "text": "<b>two</b>", "picture": null}]""");
    }

    private MvcTestResult post(String json) {
        return mvc.post()
                .uri("/api/messages")
                .contentType(MediaType.APPLICATION_JSON)
                .content(json)
                .exchange();
    }
}

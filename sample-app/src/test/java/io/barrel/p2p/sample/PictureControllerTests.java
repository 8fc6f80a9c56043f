package io.barrel.p2p.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.Streams;
import io.barrel.p2p.wire.NodeId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import tools.jackson.databind.json.JsonMapper;

class PictureControllerTests {

    private static final NodeId OTHER = NodeId.of("a@host");
    private static final byte[] PICTURE = bytes("GIF89a and more");

    private final Streams streams = mock();

    @TempDir
    private Path directory;

    private Pictures pictures;
    private MockMvcTester mvc;

    @BeforeEach
    void start() {
        pictures = new Pictures(streams, directory);
        mvc = MockMvcTester.of(new PictureController(pictures));
    }

    @ParameterizedTest
    @CsvSource({
        "\u0089PNG and more, image/png",
        "\u00ff\u00d8\u00ff\u0085 and more, image/jpeg",
        "GIF89a and more, image/gif",
        "RIFF1234WEBP and more, image/webp"
    })
    void pictureThatWasUploadedIsServedWithItsType(String content, String type) throws IOException {
        UUID id = uploaded(bytes(content));

        MvcTestResult served = mvc.get().uri("/api/pictures/{id}", id).exchange();

        assertThat(served).hasStatusOk().hasContentType(type);
        assertThat(served.getResponse().getContentAsByteArray()).isEqualTo(bytes(content));
    }

    @Test
    void invalidOrOversizedPictureIsRefusedWithAReason() throws IOException {
        assertRefused(bytes("<svg>"), "a picture is a PNG, JPEG, GIF or WebP file");
        assertRefused(Arrays.copyOf(PICTURE, Pictures.LONGEST + 1), "a picture has at most 5 MB");

        assertThat(uploaded(Arrays.copyOf(PICTURE, Pictures.LONGEST))).isNotNull();
    }

    private void assertRefused(byte[] content, String reason) {
        assertThat(upload(content))
                .hasStatus(400)
                .bodyJson()
                .extractingPath("$.detail")
                .isEqualTo(reason);
    }

    @Test
    void oldestIsEvictedWhenThereAreTooMany() throws IOException {
        UUID oldest = pictures.add(PICTURE);
        Files.setLastModifiedTime(pictures.file(oldest), FileTime.fromMillis(1));
        for (int i = 0; i < Pictures.MOST; i++) {
            pictures.add(PICTURE);
        }

        assertThat(directory.toFile().list()).hasSize(Pictures.MOST);
        assertThat(mvc.get().uri("/api/pictures/{id}", oldest)).hasStatus(404);
    }

    @Test
    void formOfAnotherSiteIsRefused() {
        assertThat(mvc.post().uri("/api/pictures").multipart().file("picture", PICTURE))
                .hasStatus(405);
    }

    @Test
    void whatAnotherNodeSendsIsKeptOnlyIfItIsAPicture() {
        UUID id = UUID.randomUUID();

        willSend(bytes("<script>"));
        pictures.fetch(id, OTHER);
        assertThat(pictures.has(id)).isFalse();

        willSend(PICTURE);
        pictures.fetch(id, OTHER);
        assertThat(pictures.file(id)).hasBinaryContent(PICTURE);
    }

    private void willSend(byte[] content) {
        PeerStream stream = mock();
        given(stream.input()).willReturn(new ByteArrayInputStream(content));
        given(streams.open(eq(OTHER), anyString(), any())).willReturn(CompletableFuture.completedFuture(stream));
    }

    private MvcTestResult upload(byte[] content) {
        return mvc.put()
                .uri("/api/pictures")
                .multipart()
                .file("picture", content)
                .exchange();
    }

    private UUID uploaded(byte[] content) throws IOException {
        MvcTestResult result = upload(content);
        assertThat(result).hasStatusOk();
        return new JsonMapper().readValue(result.getResponse().getContentAsString(), UUID.class);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}

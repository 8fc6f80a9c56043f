package io.barrel.p2p.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.store.StoreException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

class FeatureControllerTests {

    private final ReplicatedMap<String, String> properties = mock();
    private MockMvcTester mvc;

    @BeforeEach
    void openMap() {
        P2pMaps maps = mock();
        given(maps.map("properties", String.class, String.class)).willReturn(properties);
        mvc = MockMvcTester.of(new FeatureController(maps));
    }

    @Test
    void switchIsAPropertyOfAllNodes() {
        given(properties.put("features.sale", "true")).willReturn(CompletableFuture.completedFuture(null));

        assertThat(put(MediaType.APPLICATION_JSON, "true")).hasStatus(202);
        verify(properties).put("features.sale", "true");
    }

    @Test
    void switchThatIsNotOnDiskHoldsAnyway() {
        given(properties.put("features.sale", "false"))
                .willReturn(CompletableFuture.failedFuture(
                        new StoreException(StoreException.Reason.DISK_FULL, "The disk is full", null)));

        assertThat(put(MediaType.APPLICATION_JSON, "false")).hasStatus(202);
    }

    @Test
    void nodeThatIsStoppedReportsIt() {
        given(properties.put("features.sale", "true"))
                .willReturn(CompletableFuture.failedFuture(new IllegalStateException("this node has stopped")));

        assertThat(put(MediaType.APPLICATION_JSON, "true"))
                .hasStatus(503)
                .bodyJson()
                .extractingPath("$.detail")
                .isEqualTo("this node has stopped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"perhaps\"", "{}", "null"})
    void onlyTrueAndFalseAreAccepted(String json) {
        assertThat(put(MediaType.APPLICATION_JSON, json)).hasStatus(400);
        verify(properties, never()).put(anyString(), anyString());
    }

    @Test
    void formOfAnotherSiteIsRefused() {
        assertThat(put(MediaType.TEXT_PLAIN, "true")).hasStatus(415);
        verify(properties, never()).put(anyString(), anyString());
    }

    private MvcTestResult put(MediaType type, String content) {
        return mvc.put()
                .uri("/api/features/sale")
                .contentType(type)
                .content(content)
                .exchange();
    }
}

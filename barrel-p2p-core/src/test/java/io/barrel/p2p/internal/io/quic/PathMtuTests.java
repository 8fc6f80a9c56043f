package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathMtuTests {

    @ParameterizedTest
    @CsvSource({"1500, 1452", "1420, 1372", "1280, 1232", "576, 1200", "9001, 6000", "65536, 6000"})
    void probesForWhatTheFirstLinkCarries(int mtu, int largest) {
        assertThat(PathMtu.ofMtu(mtu).maxSize()).isEqualTo(largest);
    }

    @Test
    void firstBurstIsTenDatagramsOrTwoLargeOnes() {
        for (int mtu = 576; mtu <= 65_536; mtu++) {
            PathMtu size = PathMtu.ofMtu(mtu);
            assertThat(size.maxSize() * size.initialWindow()).isBetween(8_000, 12_000);
        }
        assertThat(new PathMtu(PathMtu.UNPROBED).initialWindow()).isEqualTo(10);
        assertThat(new PathMtu(PathMtu.MAX_SIZE).initialWindow()).isEqualTo(2);
    }

    @Test
    void probesBeyondLoopbackOnlyWhereFragmentsAreForbidden() throws IOException {
        InetAddress wildcard = InetAddress.getByName("0.0.0.0");
        assertThat(PathMtu.of(wildcard, false).isProbed()).isFalse();
        assertThat(PathMtu.of(wildcard, true).isProbed()).isTrue();
        assertThat(PathMtu.of(InetAddress.getLoopbackAddress(), false).maxSize())
                .isEqualTo(PathMtu.MAX_SIZE);
    }
}

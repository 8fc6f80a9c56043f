package io.barrel.p2p.internal.io.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.wire.Peer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

class ContactSpecParserFuzzTests {

    @FuzzTest
    void contactRoundTrips(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        for (int port : new int[] {0, 9_100}) {
            DecoderContract.decoded(() -> ContactSpec.parse(text, port))
                    .ifPresent(contact -> assertThat(ContactSpec.parse(contact.toString(), port))
                            .isEqualTo(contact));
        }
    }

    @FuzzTest
    void endpointFileOrRecordIsReadOrMalformed(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        DecoderContract.decoded(() -> EndpointFile.parse(text, "x@h" + EndpointFile.EXTENSION))
                .ifPresent(peer -> assertThat(read(peer)).contains(peer));
        DecoderContract.decoded(() -> SrvRecord.parse(text))
                .ifPresent(record -> assertThat(record.host()).hasSizeLessThanOrEqualTo(text.length()));
    }

    private static Optional<Peer> read(Peer peer) {
        return DecoderContract.decoded(
                () -> EndpointFile.parse(EndpointFile.format(peer), EndpointFile.nameOf(peer.node())));
    }
}

package io.barrel.p2p.internal.state.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ServiceCodecTests {

    private static final NodeId NODE = NodeId.of("n@h");

    private static ServiceEntry entry(String service, Map<String, String> metadata) {
        return new ServiceEntry(service, NODE, 7, 9, true, metadata, 11);
    }

    private static void comesBack(ServiceEntry entry) {
        assertThat(ServiceEntries.decode(ServiceEntries.encode(entry))).isEqualTo(entry);
    }

    private static void refuses(ByteString key, ByteString version, @Nullable ByteString value) {
        ReplicaEntry entry = new ReplicaEntry(key, version, value);
        assertThatExceptionOfType(MalformedInputException.class).isThrownBy(() -> ServiceEntries.decode(entry));
    }

    @Test
    void servicesAndTombstonesRoundTrip() {
        comesBack(entry("prices", Map.of("a", "b", "zone", "z1")));
        comesBack(entry(
                "p".repeat(ServiceRegistry.MAX_NAME), Map.of("k", "v".repeat(ServiceRegistry.MAX_METADATA - 1))));
        comesBack(entry("preise für äpfel", Map.of()));
        comesBack(new ServiceEntry("prices", NODE, 7, 9, false, Map.of(), 0));
    }

    @Test
    void equalMetadataInAnyOrderGivesEqualBytes() {
        Map<String, String> one = new LinkedHashMap<>();
        Map<String, String> other = new LinkedHashMap<>();
        for (int i = 0; i < 20; i++) {
            one.put("k" + i, "v");
            other.put("k" + (19 - i), "v");
        }
        assertThat(ServiceEntries.encode(entry("s", one))).isEqualTo(ServiceEntries.encode(entry("s", other)));
    }

    @Test
    void laterIncarnationWinsAndThenTheLaterTimestamp() {
        ReplicaEntry old = ServiceEntries.encode(new ServiceEntry("s", NODE, 7, 99, true, Map.of(), 0));
        ReplicaEntry later = ServiceEntries.encode(new ServiceEntry("s", NODE, 7, 100, false, Map.of(), 0));
        ReplicaEntry reincarnated = ServiceEntries.encode(new ServiceEntry("s", NODE, 8, 1, true, Map.of(), 0));
        assertThat(old).isLessThan(later);
        assertThat(later).isLessThan(reincarnated);
    }

    @Test
    void invalidServiceEntryIsRefused() {
        ReplicaEntry valid = ServiceEntries.encode(entry("s", Map.of()));
        ByteString value = valid.value();
        refuses(ByteString.copyFromUtf8("no separator"), valid.version(), value);
        refuses(ByteString.copyFromUtf8("\0n@h"), valid.version(), value);
        refuses(ByteString.copyFromUtf8("s\0no node"), valid.version(), value);
        refuses(ByteString.copyFromUtf8("x".repeat(201) + "\0n@h"), valid.version(), value);
        refuses(valid.key(), valid.version().substring(1), value);
        refuses(
                valid.key(),
                ByteString.copyFrom(new byte[] {-1}).concat(valid.version().substring(1)),
                value);
        refuses(valid.key(), valid.version(), ByteString.copyFromUtf8("junk"));
        ReplicaEntry large = ServiceEntries.encode(entry("s", Map.of("k", "v".repeat(ServiceRegistry.MAX_METADATA))));
        refuses(large.key(), large.version(), large.value());
    }

    @Property(tries = 1_000)
    void anyBytesAreAServiceOrMalformed(Inputs inputs) {
        byte[] key = inputs.bytes();
        byte[] version = inputs.bytes();
        byte[] value = inputs.bytes();
        try {
            ServiceEntry entry = ServiceEntries.decode(new ReplicaEntry(
                    ByteString.copyFrom(key), ByteString.copyFrom(version), ByteString.copyFrom(value)));
            comesBack(entry);
        } catch (MalformedInputException e) {
            assertThat(e).hasMessageNotContaining("null");
        }
    }

    @Test
    void namesAndMetadataOfTheApplicationAreChecked() {
        ServiceNames.require("prices", Map.of("k", "v"));
        for (String bad : new String[] {"", "x".repeat(201), "a\0b", "a\nb"}) {
            assertThatIllegalArgumentException().isThrownBy(() -> ServiceNames.require(bad, Map.of()));
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ServiceNames.require("s", Map.of("k", "v".repeat(ServiceRegistry.MAX_METADATA))));
    }
}

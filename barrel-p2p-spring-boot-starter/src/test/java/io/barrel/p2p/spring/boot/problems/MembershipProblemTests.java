package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.runtime.engine.HeapSize;
import io.barrel.p2p.internal.runtime.join.ReadyName;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.security.NodeCertificate;
import io.barrel.p2p.spring.boot.autoconfigure.BarrelP2pCustomizer;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Problems of members, discovery and authentication. */
class MembershipProblemTests extends ProblemRows {

    @Row(ProblemCode.MEMBERS_LOST)
    void memberIsKilled() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b");
        absentOn(a);
        b.crash();
        assertThat(begins("warning", null)).contains("b@test");
        endsAfter("replace", () -> cluster.start("c"));
    }

    @Row(ProblemCode.TOO_FEW_PEERS)
    void minimumHoldsALonePodBack() {
        Instance a = cluster.start("a");
        absentOn(a);
        a.start("barrel.p2p.health.minimum-peers=1");
        assertThat(begins("warning", null)).contains("minimum-peers");
        assertThat(a.bean(EndpointOperations.class).summary().get("notReady"))
                .asString()
                .contains("too_few_peers");
        endsAfter("Start more nodes", () -> cluster.start("b"));
    }

    @Row(ProblemCode.READY_NAME_WRONG)
    void serviceOfTheReadyPodsIsMissing() {
        Instance a = cluster.add("a");
        PeerAddress address = a.host.address();
        AtomicBoolean exists = new AtomicBoolean(true);
        DiscoveryBackend peers = new DiscoveryBackend() {
            @Override
            public String name() {
                return "peers";
            }

            @Override
            public List<Contact> contacts() {
                return List.of(new Contact(null, address));
            }
        };
        ReadyName dns = new ReadyName(
                "ready", name -> exists.get() || !name.equals("ready") ? Set.of(address.host()) : Set.of());
        a.beans(context -> context.registerBean(
                BarrelP2pCustomizer.class,
                () -> node -> node.discovery(List.of(peers)).with(dns)));
        absentOn(a.start("barrel.p2p.health.minimum-peers=1"));

        exists.set(false);
        a.start();

        assertThat(begins("error", null)).contains("ready has never listed it");
        endsAfter("barrel.p2p.health.ready-dns-name", () -> exists.set(true));
    }

    @Row(ProblemCode.FORCE_START)
    void forceStartIsLeftBehind() {
        Instance a = cluster.start("a");
        absentOn(a);

        a.start("barrel.p2p.force-start=true");

        assertThat(begins("warning", null)).contains("barrel.p2p.force-start");
        endsAfter("Remove the property", () -> a.start("barrel.p2p.force-start"));
    }

    @Row(ProblemCode.DISCOVERY_FAILING)
    void topologyFileIsMissing() throws IOException {
        Path file = Files.createFile(cluster.directory.resolve("topology"));
        absentOn(cluster.start("a", "barrel.p2p.discovery.static.file=" + file));
        Files.delete(file);
        assertThat(begins("warning", "static")).contains("topology");
        endsAfter("Repair that source", () -> Files.createFile(file));
    }

    @Row(ProblemCode.PUBLIC_COOKIE)
    void defaultCookieStaysAfterARotation() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b");
        absentOn(b);
        b.start("barrel.p2p.previous-cookies=barrel_p2p");
        begins("warning", null);
        assertThat(a.metered(ProblemCode.PUBLIC_COOKIE)).isZero();
        endsAfter("barrel.p2p.previous-cookies", () -> b.start("barrel.p2p.previous-cookies"));
    }

    @Row(ProblemCode.AUTHENTICATION_FAILING)
    void cookieEndsWithASpace() {
        absentOn(cluster.start("a", "barrel.p2p.cookie=secret"));
        Instance b = cluster.start("b", "barrel.p2p.cookie=secret ");
        assertThat(begins("warning", "cookie_mismatch")).contains("b@test");
        assertThat(b.problems().toString()).contains("authentication_failing", "white space");
        endsAfter("barrel.p2p.cookie", () -> b.start("barrel.p2p.cookie=secret"));
    }

    @Row(ProblemCode.KEYS_NOT_STORED)
    void pinsAreFull() {
        Instance a = cluster.start("a", "barrel.p2p.auth.max-pins=1");
        cluster.start("b");
        absentOn(a);
        cluster.start("c");
        assertThat(begins("error", "pins")).contains("c@test");
        endsAfter("barrel.p2p.auth.max-pins", () -> a.start("barrel.p2p.auth.max-pins"));
    }

    @Row(ProblemCode.CERTIFICATE_EXPIRING)
    void certificateHasAWeekLeft() {
        Instance a = cluster.start("a");
        absentOn(a);
        a.stop();
        a.host.clockAhead(NodeCertificate.DEFAULT_VALIDITY.minusDays(7));
        a.start();
        begins("warning", null);
        endsAfter("Rotate it", () -> a.node().keyRotation().rotateCertificate());
    }

    @Row(ProblemCode.ADDRESS_UNREACHABLE)
    void advertisedAddressIsWrong() {
        cluster.start("a");
        Instance b = cluster.start("b");
        absentOn(b);
        b.start("barrel.p2p.advertise-address=10.9.9.9");
        assertThat(begins("warning", null))
                .contains("10.9.9.9")
                .endsWith("they see it at " + b.host.address().host() + ".");
        endsAfter("barrel.p2p.advertise-address", () -> b.start("barrel.p2p.advertise-address=" + b.address()));
    }

    @Row(ProblemCode.UPDATES_REFUSED)
    void peerHasLessCapacity() {
        Instance a = cluster.start("a");
        Instance b = cluster.add("b")
                .beans(context ->
                        context.registerBean(BarrelP2pCustomizer.class, () -> node -> node.with(new HeapSize(4 << 20))))
                .start();
        absentOn(a);
        ReplicatedMap<String, String> map = a.node().maps().map("stock", MapFormat.TEXT, MapFormat.TEXT);
        long room = b.node().synchronization().status().maxBytes();
        for (int i = 0; i < room / 30_000; i++) {
            cluster.join(map.put("k" + i, "v".repeat(50_000)));
        }
        assertThat(begins("warning", "full")).contains("b@test");
        endsAfter("more heap", () -> b.beans(context -> {}).start());
    }
}

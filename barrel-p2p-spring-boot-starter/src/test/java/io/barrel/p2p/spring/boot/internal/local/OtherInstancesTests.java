package io.barrel.p2p.spring.boot.internal.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherInstancesTests {

    @ParameterizedTest
    @CsvSource({
        // This node's application and metadata; the other node's name, metadata and status.
        "shop, shop, any@b,                 shop,    ALIVE,   true",
        "shop, shop, any@b,                 shop,    SUSPECT, true",
        "shop, shop, any@b,                 shop,    DEAD,    false",
        "shop, shop, any@b,                 shop,    LEFT,    false",
        "shop, shop, shop-00000000@a,       shop,    ALIVE,   false",
        "shop, shop, shop-11111111@b,       billing, ALIVE,   false",
        "shop, shop, shop-11111111@b,       ,        ALIVE,   true",
        "shop, shop, shop-admin-11111111@b, ,        ALIVE,   false",
        "shop, shop, any@b,                 ,        ALIVE,   false",
        "shop, ,     shop-11111111@b,       ,        ALIVE,   true",
        "shop, ,     billing-11111111@b,    ,        ALIVE,   false",
        ",     ,     node-11111111@b,       ,        ALIVE,   true",
        ",     ,     billing-11111111@b,    billing, ALIVE,   false"
    })
    void metadataDecidesAndWithoutItTheNodeName(
            @Nullable String application,
            @Nullable String own,
            String node,
            @Nullable String theirs,
            MemberStatus status,
            boolean instance) {
        Member self = member("shop-00000000@a", own, MemberStatus.ALIVE);

        assertThat(OtherInstances.isOne(member(node, theirs, status), self, Scope.of(application, null)))
                .isEqualTo(instance);
    }

    private static Member member(String node, @Nullable String application, MemberStatus status) {
        Map<String, String> metadata = application == null ? Map.of() : Map.of(OtherInstances.KEY, application);
        return new Member(
                NodeId.of(node), 1, status, new PeerAddress("127.0.0.1", 1), metadata, Instant.EPOCH, null, null, null);
    }
}

package io.barrel.p2p.internal.state.scope;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeNamesTests {

    @ParameterizedTest
    @CsvSource({
        "orders,     orders-0a1b2c3d@h,     orders-99ffee00@h,     orders",
        "orders,     orders-0a1b2c3d@h,     billing-99ffee00@h,    billing",
        "orders,     orders@a,              billing@b,             billing",
        "orders,     orders-0@shop,         orders-1@shop,         orders",
        "orders,     n1@h,                  orders@h,              orders",
        "My Orders,  My-Orders-0a1b2c3d@h,  My-Orders-99ffee00@h,  My Orders",
        // It may have got its name in this update.
        "orders,     orders-0a1b2c3d@h,     node-99ffee00@h,",
        "orders,     orders@a,              orders-blue@b,",
        "orders-api, orders-api@a,          orders@b,",
        // Nodes are not named after their application here.
        "orders,     n1@h,                  n2@h,",
        "orders,     orders-7d9f8-x2k@h,    billing-5c4b3-p9q@h,",
        ",           node-0a1b2c3d@h,       billing-99ffee00@h,"
    })
    void applicationIsReadFromANameOnlyIfThereIsNoDoubt(
            @Nullable String local, String self, String other, @Nullable String expected) {
        assertThat(NodeNames.scopeOf(NodeId.of(other), NodeId.of(self), Scope.of(local, local)))
                .isEqualTo(Scope.of(expected, null));
    }
}

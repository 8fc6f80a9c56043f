package io.barrel.p2p.spring.boot.flag;

import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.await;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.whileRunning;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.flag.Flags;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** The flags that are up, and how an operator raises and lowers them. */
@RegisterReflectionForBinding(FlagsDescriptor.class)
public final class FlagContributor implements EndpointContributor {

    private final BarrelP2p node;
    private final Flags flags;

    public FlagContributor(BarrelP2p node, Flags flags) {
        this.node = node;
        this.flags = flags;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.line("flags", () -> flags.raised().size());
        endpoint.section("flags", this::all);
        endpoint.operation("flags/{flag}", "raiseFlag", call -> raise(call.entry()));
        endpoint.removal("flags/{flag}", "lowerFlag", flag -> await(flags.lower(flag)));
    }

    private FlagsDescriptor all() {
        return whileRunning(node, () -> new FlagsDescriptor(flags.raised()));
    }

    private FlagsDescriptor raise(String flag) {
        await(flags.raise(flag));
        return all();
    }
}

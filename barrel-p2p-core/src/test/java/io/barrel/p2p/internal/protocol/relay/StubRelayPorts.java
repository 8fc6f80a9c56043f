package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The surroundings of a relay under test: its links, which are all direct, and the members it knows. */
final class StubRelayPorts implements RelayPorts {

    final Set<NodeId> linked = new HashSet<>();
    boolean busy;
    private final List<Peer> members;

    StubRelayPorts(Peer... members) {
        this.members = List.of(members);
    }

    @Override
    public boolean isLinked(NodeId node) {
        return linked.contains(node);
    }

    @Override
    public Collection<NodeId> neighbours() {
        return linked;
    }

    @Override
    public int lanes() {
        return 8;
    }

    @Override
    public boolean isWritable(NodeId node, int lane) {
        return !busy;
    }

    @Override
    public Optional<Peer> member(NodeId node) {
        return members.stream().filter(peer -> peer.node().equals(node)).findFirst();
    }

    /** Records messages and timers as {@link RecordingEffects} does, and other effects as their name and arguments. */
    static RelayEffects effects(List<Object> outputs) {
        InvocationHandler handler = (proxy, method, arguments) -> method.getDeclaringClass() == RelayEffects.class
                ? outputs.add(call(method.getName(), arguments))
                : method.invoke(new RecordingEffects<>(outputs::add), arguments);
        Class<?>[] interfaces = {RelayEffects.class};
        return (RelayEffects) Proxy.newProxyInstance(RelayEffects.class.getClassLoader(), interfaces, handler);
    }

    static Object call(String effect, @Nullable Object... arguments) {
        return List.of(effect, Arrays.asList(arguments));
    }
}

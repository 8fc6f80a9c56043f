package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.await;

import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.stream.Streams;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Adds the open streams to the endpoint. */
@RegisterReflectionForBinding(StreamsDescriptor.class)
final class StreamContributor implements EndpointContributor {

    private final Streams streams;

    StreamContributor(Streams streams) {
        this.streams = streams;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.section("streams", () -> StreamsDescriptor.of(await(streams.all())));
    }
}

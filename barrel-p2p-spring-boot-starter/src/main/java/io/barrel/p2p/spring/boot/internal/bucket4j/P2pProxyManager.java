package io.barrel.p2p.spring.boot.internal.bucket4j;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.client.keyed.BucketsClient;
import io.github.bucket4j.BucketExceptions.BucketExecutionException;
import io.github.bucket4j.distributed.proxy.AbstractProxyManager;
import io.github.bucket4j.distributed.proxy.ClientSideConfig;
import io.github.bucket4j.distributed.remote.CommandResult;
import io.github.bucket4j.distributed.remote.Request;
import io.github.bucket4j.distributed.serialization.InternalSerializationHelper;
import io.github.bucket4j.distributed.serialization.SerializationStyle;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Has the owner of a key run each command of Bucket4j, which a {@link BucketCommand} does there. Thread-safe. */
public final class P2pProxyManager extends AbstractProxyManager<String> {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);
    private static final byte[] REMOVE = {};

    private final BucketsClient buckets;
    private final Duration timeout;

    /** Has the node own buckets, within that share of its heap. */
    public P2pProxyManager(BarrelP2p node, ClientSideConfig config, int heapPercent) {
        super(config);
        this.buckets = node.buckets();
        this.timeout = config.getRequestTimeoutNanos().map(Duration::ofNanos).orElse(DEFAULT_TIMEOUT);
        buckets.enable(BucketCommand::run, heapPercent);
    }

    /** Has the node own buckets once another one does, even if nothing has created a proxy manager here. */
    public static void standBy(BarrelP2p node, int heapPercent) {
        node.buckets().offer(BucketCommand::run, heapPercent);
    }

    @Override
    protected <T> CommandResult<T> execute(String key, Request<T> request) {
        return resultOf(await(send(key, request)), request);
    }

    @Override
    protected <T> CompletableFuture<CommandResult<T>> executeAsync(String key, Request<T> request) {
        return send(key, request).handle((result, failure) -> {
            if (failure != null) {
                throw translate(failure);
            }
            return resultOf(result, request);
        });
    }

    private CompletableFuture<byte[]> send(String key, Request<?> request) {
        return buckets.execute(
                key, InternalSerializationHelper.serializeRequest(request, SerializationStyle.BYTE_BUFFER), timeout);
    }

    private static <T> CommandResult<T> resultOf(byte[] result, Request<T> request) {
        return InternalSerializationHelper.deserializeResult(
                result, request.getBackwardCompatibilityVersion(), SerializationStyle.BYTE_BUFFER);
    }

    @Override
    public void removeProxy(String key) {
        await(buckets.execute(key, REMOVE, timeout));
    }

    @Override
    protected CompletableFuture<Void> removeAsync(String key) {
        return buckets.execute(key, REMOVE, timeout)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(translate(failure)))
                .thenAccept(nothing -> {});
    }

    private static byte[] await(CompletableFuture<byte[]> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw translate(e);
        }
    }

    private static BucketExecutionException translate(Throwable failure) {
        return new BucketExecutionException(Futures.cause(failure).getMessage());
    }

    @Override
    public boolean isAsyncModeSupported() {
        return true;
    }

    @Override
    public boolean isExpireAfterWriteSupported() {
        return true;
    }
}

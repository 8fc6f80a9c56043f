package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.error.LinkageProblem;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GenericFutureListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Catches failures of per-connection work, which Netty would only log, or keep in a future that nobody reads. Anyone
 * who can send a packet causes such work, so only a {@link LinkageError} stops the node: no input causes one while
 * the class path is intact.
 *
 * <p>On the loop, whose thread has {@link io.barrel.p2p.internal.io.link.TransportConfig#failed} for uncaught errors.
 */
final class LinkageGuard {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.Guard");

    private LinkageGuard() {}

    /** Ends the node if the failure is a {@link LinkageError}, or was caused by one. */
    static void check(@Nullable Throwable failure) {
        LinkageProblem.in(failure).ifPresent(problem -> {
            Thread loop = Thread.currentThread();
            loop.getUncaughtExceptionHandler().uncaughtException(loop, problem.error());
        });
    }

    /** A task whose failure is checked and logged. */
    static Runnable task(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                failed(e);
            }
        };
    }

    /** Wraps a listener: checks the failure of its future, and checks and logs what the listener itself throws. */
    static <F extends Future<?>> GenericFutureListener<F> listener(GenericFutureListener<F> listener) {
        return future -> {
            try {
                if (!future.isSuccess()) {
                    check(future.cause());
                }
                listener.operationComplete(future);
            } catch (RuntimeException | Error e) {
                failed(e);
            }
        };
    }

    private static void failed(Throwable failure) {
        check(failure);
        log.atError().setCause(failure).log("A task of a QUIC connection failed; please report this");
    }

    /** The last handler of a pipeline: checks what those before it throw. */
    static final class Tail extends ChannelInboundHandlerAdapter {

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            check(cause);
            ctx.fireExceptionCaught(cause);
        }
    }
}

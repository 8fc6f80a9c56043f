package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.internal.base.concurrent.Throwables;
import io.barrel.p2p.leader.Leadership;
import java.util.Objects;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.ProxyMethodInvocation;

/**
 * A call of a {@link LeaderOnly} method that has passed the first check. It is skipped after all if that leadership
 * ends while it waits for its next try or its turn. Confined to the thread that runs the call, which {@code @Async}
 * hands over through its executor.
 *
 * <p>The advice that waits sees a skipped call return, because a retry's policy may repeat any exception. The advice
 * outside of it sees an exception, because a transaction or a cache may be ordered before Spring Retry, and must keep
 * neither the writes of a failed try nor the empty result.
 */
final class LeaderOnlyCall {

    private static final Logger logger = LoggerFactory.getLogger(LeaderOnlyCall.class);

    /** The key of the call in its invocation, whose attributes all tries share. */
    private static final String ATTRIBUTE = LeaderOnlyCall.class.getName();

    private final LeaderOnlyMethod method;
    private final Leadership leadership;
    private @Nullable Throwable lastFailure;

    /** False during a try, and after one that the end of the leadership may have made fail. */
    private boolean waiting;

    private boolean skipped;

    LeaderOnlyCall(LeaderOnlyMethod method, Leadership leadership) {
        this.method = method;
        this.leadership = leadership;
    }

    /** The call of an invocation that has passed the first check. */
    static LeaderOnlyCall of(MethodInvocation invocation) {
        return (LeaderOnlyCall)
                Objects.requireNonNull(((ProxyMethodInvocation) invocation).getUserAttribute(ATTRIBUTE));
    }

    /**
     * Whether an invocation is a further try of a call whose leadership has ended. The first check sees such tries if
     * the application orders the retry before it, and sees a call again behind {@code @Async}.
     */
    static boolean skipsRetry(MethodInvocation invocation) {
        return ((ProxyMethodInvocation) invocation).getUserAttribute(ATTRIBUTE) instanceof LeaderOnlyCall earlier
                && earlier.skipIfEnded();
    }

    /** Goes on from the first check. */
    @Nullable
    Object proceed(MethodInvocation invocation) throws Throwable {
        ((ProxyMethodInvocation) invocation).setUserAttribute(ATTRIBUTE, this);
        try {
            return CurrentLeadership.proceed(leadership, invocation);
        } catch (SkippedException e) {
            return method.skippedResult();
        } catch (Throwable failure) {
            lastFailure = failure;
            throw failure;
        }
    }

    /** Goes on into advice that may wait. */
    @Nullable
    Object proceedToWait(MethodInvocation invocation) throws Throwable {
        waiting = true;
        try {
            Object result = invocation.proceed();
            if (!skipped) {
                return result;
            }
        } catch (Throwable failure) {
            if (!waiting || !method.interrupt() || !skipIfEnded()) {
                throw failure;
            }
            logger.atDebug()
                    .setCause(Throwables.printable(failure))
                    .log("The wait of a call of {} was interrupted", method.name());
        }
        throw new SkippedException(method);
    }

    /** Goes on behind such advice, unless the leadership has ended. */
    @Nullable
    Object proceedIfHeld(MethodInvocation invocation) throws Throwable {
        if (skipIfEnded()) {
            return method.skippedResult();
        }
        waiting = false;
        try {
            return invocation.proceed();
        } catch (SkippedException e) {
            return method.skippedResult();
        } catch (Throwable failure) {
            lastFailure = failure;
            waiting = leadership.isHeld();
            throw failure;
        }
    }

    /** Returns whether the call is skipped. */
    private boolean skipIfEnded() {
        if (!skipped && !leadership.isHeld()) {
            skipped = true;
            if (lastFailure != null) {
                logNotRetried(lastFailure);
            }
        }
        return skipped;
    }

    private void logNotRetried(Throwable failure) {
        logger.atWarn()
                .setCause(Throwables.printable(failure))
                .addKeyValue("election", method.election())
                .log(
                        "A call of the @LeaderOnly method {} has failed, and is not retried, because its leadership of"
                                + " the election {} has ended",
                        method.name(),
                        method.election());
    }

    /** Takes a skipped call to the previous check. No caller gets it. */
    private static final class SkippedException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        SkippedException(LeaderOnlyMethod method) {
            super("The call of " + method.name() + " is skipped, because its leadership has ended");
        }
    }
}

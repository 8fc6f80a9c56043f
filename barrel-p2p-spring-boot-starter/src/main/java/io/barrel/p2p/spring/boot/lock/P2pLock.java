package io.barrel.p2p.spring.boot.lock;

import io.barrel.p2p.lock.LockLostException;
import io.barrel.p2p.lock.LockNotAcquiredException;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Holds a {@linkplain P2pLocks lock by key} while a method of a bean runs (docs/how-to/locks.md). A preview.
 *
 * <p>The call blocks until it has the lock, before its own transaction begins. It keeps the lock until the method has
 * returned, its own and any enclosing transaction have ended, and a {@code CompletionStage} that it returns is
 * complete. Such a stage makes the lock non-reentrant. Other asynchronous return types fail the start.
 *
 * <p>A call is never skipped. It throws {@link LockNotAcquiredException} without the lock, and
 * {@link LockLostException} if the lock is lost, which it also checks before a commit. {@link P2pLocks#current} gives
 * the method its fencing token. Calls from within the same bean do not pass its proxy, and so take no lock.
 *
 * @since 0.1.0+10
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface P2pLock {

    /**
     * A SpEL expression over the parameters, such as {@code "'invoice:' + #id"}. The text of its value is the key,
     * which all methods and all callers of {@link P2pLocks} in the scope share.
     */
    String key();

    /** How long a call waits for other holders, from {@code 0s} to {@code 1d}. Placeholders are resolved. */
    String waitFor() default "10s";
}

package io.barrel.p2p.spring.boot.cache;

import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.AbstractCacheInvoker;

/** Distinguishes annotation-driven from programmatic calls: both use the same methods of {@link Cache}. */
final class CallSites {

    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private CallSites() {}

    /** Whether the cache is called for an annotation of Spring or of JCache. */
    static boolean isAnnotation() {
        return areInterceptorFrames(1);
    }

    /** Whether it is called for a Spring annotation, whose interceptor gets the cache before it calls the method. */
    static boolean isSpringAnnotation() {
        return areInterceptorFrames(2);
    }

    private static boolean areInterceptorFrames(int frames) {
        return WALKER.walk(stack -> stack.map(StackWalker.StackFrame::getDeclaringClass)
                .dropWhile(type -> type == CallSites.class || Cache.class.isAssignableFrom(type))
                .limit(frames)
                .allMatch(type -> type.getPackageName().equals(AbstractCacheInvoker.class.getPackageName())));
    }
}

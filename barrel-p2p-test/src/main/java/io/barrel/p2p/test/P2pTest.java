package io.barrel.p2p.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes the node of a tested Spring Boot application the first one of a {@link QuicCluster}, which is a bean of the
 * test. The node connects only to nodes that the test adds, and can be partitioned from them. Needs the starter.
 *
 * <pre>{@code
 * @SpringBootTest
 * @P2pTest
 * class OrdersTests {
 *
 *     @Test
 *     void survivesAPartition(@Autowired QuicCluster cluster) {
 *         TestNode peer = cluster.add();
 *         cluster.awaitConnected();
 *         cluster.partition(peer);
 *         …
 *     }
 * }
 * }</pre>
 *
 * <p>After each test the faults of the network are repaired, the application's node runs again, and the other nodes are
 * removed. Everything they wrote is deleted when the application's context is closed.
 *
 * <p>With {@link #virtualTime}, the cluster is an {@link InMemoryCluster} instead, and time passes only when the test
 * advances it.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
public @interface P2pTest {

    /**
     * Whether the cluster is an {@link InMemoryCluster}. It needs no ports and no waiting: three days can pass in one
     * call of {@link InMemoryCluster#advance}. Listeners, handlers, services and jobs run during that call, on the
     * thread of the test. If other threads use the node, such as those of {@code @Async} methods or of a web server,
     * their requests are handled during the next such call.
     *
     * <p>Only the thread of the test can advance the time; on other threads, {@code advance} throws an
     * {@link IllegalStateException}. Tests that run at the same time must not share a context.
     */
    boolean virtualTime() default false;
}

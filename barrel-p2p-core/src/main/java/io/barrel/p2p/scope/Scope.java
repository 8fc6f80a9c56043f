package io.barrel.p2p.scope;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.replica.PartConfig;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The namespace of a node's jobs, elections, shards, locks and caches. Nodes with the same scope share these names, and
 * nodes with different scopes do not. Without a scope they are cluster-wide. Maps, reminder topics, services and
 * broadcasts are always cluster-wide. Pass it to {@code BarrelP2pConfig.Builder.with}. Immutable.
 */
public final class Scope implements PartConfig {

    /** The longest name of a scope or an application, in characters. */
    public static final int MAX_NAME = 100;

    /** No scope, and no known application: the default. */
    public static final Scope NONE = new Scope(null, null);

    private final @Nullable String application;
    private final @Nullable String name;

    private Scope(@Nullable String application, @Nullable String name) {
        this.application = application;
        this.name = name;
    }

    /**
     * The scope of a node.
     *
     * @param application the same on all nodes that run the same application; null if it is not known. Other nodes need
     *     it to keep one leader while a rolling update turns the scope on, and to report a {@link NameConflict}
     * @param name the name of the scope, such as that of the application; null for cluster-wide names
     * @throws InvalidConfigurationException if one of them is empty, has more than {@value #MAX_NAME} characters, or
     *     has a control character
     */
    public static Scope of(@Nullable String application, @Nullable String name) {
        check(application, "is not a valid name of an application");
        check(name, "is not a valid name of a scope");
        return new Scope(application, name);
    }

    private static void check(@Nullable String text, String problem) {
        if (text != null && !isValid(text)) {
            throw new InvalidConfigurationException(
                    "scope", text, problem + ": use 1 to " + MAX_NAME + " characters, and no control characters");
        }
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public static boolean isValid(String text) {
        return !text.isEmpty() && text.length() <= MAX_NAME && text.chars().noneMatch(Character::isISOControl);
    }

    /** The application that the node runs; empty if it is not known. */
    public Optional<String> application() {
        return Optional.ofNullable(application);
    }

    /** The name of the scope; empty if names are cluster-wide. */
    public Optional<String> name() {
        return Optional.ofNullable(name);
    }

    /**
     * Whether a name means the same on a node with this scope and on one with the other. If only one of them has a
     * scope, it does unless they are known to run different applications: a rolling update may be turning the scope on.
     */
    public boolean shares(Scope other) {
        if ((name == null) == (other.name == null)) {
            return Objects.equals(name, other.name);
        }
        return !isOtherApplication(other);
    }

    /** Whether both applications are known, and differ. */
    public boolean isOtherApplication(Scope other) {
        return application != null && other.application != null && !application.equals(other.application);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Scope scope
                && Objects.equals(application, scope.application)
                && Objects.equals(name, scope.name);
    }

    @Override
    public int hashCode() {
        return Objects.hash(application, name);
    }

    @Override
    public String toString() {
        return "Scope[application=" + application + ", name=" + name + "]";
    }
}

package io.barrel.p2p.spring.boot.internal.stomp;

import java.security.Principal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.messaging.simp.user.SimpSession;
import org.springframework.messaging.simp.user.SimpSubscription;
import org.springframework.messaging.simp.user.SimpUser;

/** A snapshot of a user who has remote sessions. The components of these records implement Spring's getters. */
record ClusterUser(String getName, @Nullable Principal getPrincipal, Map<String, SimpSession> sessions)
        implements SimpUser {

    /** {@code remote} has the destinations by session id and subscription id. */
    ClusterUser(String name, @Nullable SimpUser local, Map<String, Map<String, String>> remote) {
        this(name, local == null ? null : local.getPrincipal(), new HashMap<String, SimpSession>());
        remote.forEach((id, destinations) -> sessions.put(id, new RemoteSession(id, this, destinations)));
        if (local != null) {
            local.getSessions().forEach(session -> sessions.put(session.getId(), session));
        }
    }

    @Override
    public boolean hasSessions() {
        return !sessions.isEmpty();
    }

    @Override
    public @Nullable SimpSession getSession(String sessionId) {
        return sessions.get(sessionId);
    }

    @Override
    public Set<SimpSession> getSessions() {
        return new HashSet<>(sessions.values());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SimpUser user && getName.equals(user.getName());
    }

    @Override
    public int hashCode() {
        return getName.hashCode();
    }

    @Override
    public String toString() {
        return "name=" + getName + ", sessions=" + sessions.keySet();
    }

    private record RemoteSession(String getId, SimpUser getUser, Map<String, String> destinations)
            implements SimpSession {

        @Override
        public Set<SimpSubscription> getSubscriptions() {
            Set<SimpSubscription> all = new HashSet<>();
            destinations.forEach((id, destination) -> all.add(new RemoteSubscription(id, this, destination)));
            return all;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof SimpSession session && getId.equals(session.getId());
        }

        @Override
        public int hashCode() {
            return getId.hashCode();
        }
    }

    private record RemoteSubscription(String getId, SimpSession getSession, String getDestination)
            implements SimpSubscription {}
}

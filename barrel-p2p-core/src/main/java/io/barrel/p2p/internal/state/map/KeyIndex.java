package io.barrel.p2p.internal.state.map;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Groups the serialized keys of one map by the key that they deserialize to. The loop only notes which keys come and
 * go. The next reader deserializes them, because a format is user code. Its size is proportional to that of the map.
 * Readers update it under its monitor, which the loop never takes; a second lock guards the noted changes.
 */
public final class KeyIndex {

    private final Function<ByteString, Object> identify;
    private final Map<Object, List<ByteString>> forms = new ConcurrentHashMap<>();
    private final Map<ByteString, Object> identities = new HashMap<>();

    /** The identities that have several forms. */
    private final Set<Object> duplicated = ConcurrentHashMap.newKeySet();

    /** Guards {@link #changes}. Never held while user code runs, because the loop takes it. */
    private final Object changesLock = new Object();

    /** True for a form that was added since the last update, false for one that was removed. */
    private Map<ByteString, Boolean> changes = new HashMap<>();

    private volatile boolean outdated;

    /**
     * Creates an empty index.
     *
     * @param identify gives equal objects for the forms of one key
     */
    KeyIndex(Function<ByteString, Object> identify) {
        this.identify = identify;
    }

    /** Notes that the map has gained or lost a serialized key. Opposite changes cancel each other out. */
    void changed(ByteString form, boolean added) {
        synchronized (changesLock) {
            if (changes.remove(form) == null) {
                changes.put(form, added);
            }
            outdated = true;
        }
    }

    /** The forms under which the map has a key. */
    public List<ByteString> forms(Object identity) {
        update();
        return forms.getOrDefault(identity, List.of());
    }

    /** The forms of each key that has several. */
    public Collection<List<ByteString>> duplicates() {
        update();
        return duplicated.stream()
                .map(identity -> forms.getOrDefault(identity, List.of()))
                .toList();
    }

    private void update() {
        if (!outdated) {
            return;
        }
        synchronized (this) {
            Map<ByteString, Boolean> taken;
            synchronized (changesLock) {
                taken = changes;
                changes = new HashMap<>();
            }
            // Additions first: other readers must not miss a key whose form is being replaced.
            taken.forEach((form, added) -> {
                if (added) {
                    add(form);
                }
            });
            taken.forEach((form, added) -> {
                if (!added) {
                    remove(form);
                }
            });
            synchronized (changesLock) {
                outdated = !changes.isEmpty();
            }
        }
    }

    private void add(ByteString form) {
        Object identity = identify.apply(form);
        identities.put(form, identity);
        List<ByteString> all = forms.merge(
                identity,
                List.of(form),
                (known, added) -> Stream.concat(known.stream(), added.stream()).toList());
        if (all.size() > 1) {
            duplicated.add(identity);
        }
    }

    private void remove(ByteString form) {
        Object identity = identities.remove(form);
        if (identity == null) {
            return;
        }
        List<ByteString> left = forms.computeIfPresent(identity, (same, known) -> {
            List<ByteString> others =
                    known.stream().filter(other -> !other.equals(form)).toList();
            return others.isEmpty() ? null : others;
        });
        if (left == null || left.size() == 1) {
            duplicated.remove(identity);
        }
    }
}

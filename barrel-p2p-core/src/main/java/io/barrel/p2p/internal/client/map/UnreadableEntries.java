package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.text.Redaction;
import io.barrel.p2p.internal.state.map.MapsView;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the maps with keys or values that this node has failed to deserialize, while they have them.
 *
 * <p>Any thread that reads a map may add to its concurrent map, which the checks for problems prune.
 */
final class UnreadableEntries {

    private static final int MAX_MAPS = 100;
    private static final String FIX = "Check the key and value types of the map, or overwrite or remove the entry.";
    private static final String UPGRADE = "Upgrade this node.";
    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.map.MapClient");

    /** By map, whether what failed last is still there; empty once it is gone. */
    private final Map<String, Optional<Predicate<MapsView>>> latest = new ConcurrentHashMap<>();

    /** Logs the first failure of a map at once, because the entry or the process may be gone before the next poll. */
    void add(String map, Predicate<MapsView> isPresent, String what, Exception failure) {
        if ((latest.size() < MAX_MAPS || latest.containsKey(map)) && latest.put(map, Optional.of(isPresent)) == null) {
            log.atWarn()
                    .setCause(Redaction.of(failure))
                    .addKeyValue("map", map)
                    .log("A {} of the map {} cannot be deserialized on this node. {}", what, map, FIX);
        }
    }

    /** What {@code get} throws. Names neither the key nor the value. */
    static IllegalStateException failure(String map, Exception cause) {
        return new IllegalStateException(
                "A value of the map " + map + " cannot be deserialized on this node. " + FIX, Redaction.of(cause));
    }

    static IllegalStateException failureOfLaterRelease(String map) {
        return new IllegalStateException("A value of the map " + map + " was written by a later release. " + UPGRADE);
    }

    Stream<Problem> problems(MapsView view) {
        latest.replaceAll((map, failed) -> failed.filter(isPresent -> isPresent.test(view)));
        return latest.entrySet().stream()
                .filter(map -> map.getValue().isPresent())
                .map(map -> ProblemCode.DATA_UNREADABLE
                        .warning("map:" + map.getKey(), "Entries cannot be deserialized on this node.", FIX)
                        .alreadyLogged());
    }

    static Stream<Problem> ofLaterRelease(MapsView view) {
        return view.maps().stream()
                .filter(map -> map.hidden() > 0)
                .map(map -> ProblemCode.DATA_UNREADABLE.warning(
                        "map:" + map.name(), "Entries of a later release are hidden.", UPGRADE));
    }
}

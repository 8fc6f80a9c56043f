package io.barrel.p2p.test.faults;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The keys that nodes have reported as stored ({@link NodeMapCommands}). */
final class StoredKeys {

    private final Map<String, Integer> last = new TreeMap<>();

    /** Adds what nodes have reported until now. */
    void add(List<NodeProcess> nodes) {
        for (NodeProcess node : nodes) {
            for (ProcessEvent event : node.events()) {
                if (event.type().equals("stored")) {
                    int end = event.detail().lastIndexOf('-');
                    last.merge(
                            event.detail().substring(0, end),
                            Integer.valueOf(event.detail().substring(end + 1)),
                            Math::max);
                }
            }
        }
    }

    int count() {
        return last.values().stream().mapToInt(index -> index + 1).sum();
    }

    /** How many of them a node lacks once it is synchronized. An earlier read would fail after 10 s. */
    int missingAt(NodeProcess node) {
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> Boolean.valueOf(node.request("synchronized", "synchronized ")));
        String keys = last.entrySet().stream()
                .map(name -> name.getKey() + "=" + name.getValue())
                .collect(Collectors.joining(","));
        return keys.isEmpty() ? 0 : Integer.parseInt(node.request("missing " + keys, "missing "));
    }
}

package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.NodeFailure;
import java.util.LinkedHashMap;
import java.util.Map;

/** How health and the endpoint show the error that has stopped a node. */
final class NodeFailureDescriptor {

    private NodeFailureDescriptor() {}

    /** The keys {@code problem}, {@code remedy}, {@code time} and {@code permanent}. */
    public static Map<String, Object> of(NodeFailure failure) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("problem", failure.problem());
        details.put("remedy", failure.remedy());
        details.put("time", failure.time().toString());
        details.put("permanent", failure.isPermanent());
        return details;
    }
}

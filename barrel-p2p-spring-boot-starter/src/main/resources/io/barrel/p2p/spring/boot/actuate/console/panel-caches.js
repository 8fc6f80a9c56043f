// The caches of this node, with a button that empties one on all nodes.

import {element, outOf} from "./dom.js";
import {isOneSegment, mayOperate, operations} from "./operation.js";
import {Table} from "./table.js";

export const caches = {
    id: "caches",
    title: "Caches",
    size: "half",
    reads: () => ["caches"],
    build(frame) {
        const {result, button} = operations(frame.look);
        const table = new Table({
            caption: "Values of each cache on this node",
            empty: "This node has no cache whose evictions reach all nodes. With Caffeine, a method with @Cacheable has one.",
            key: (cache) => cache.cache,
            columns: [
                {title: "Cache", of: (cache) => (cache.empties ? own(cache, button) : cache.cache)},
                {title: "Values", of: (cache) => `${cache.entries ?? "–"}`, kind: "number"},
                {title: "Found", of: found, kind: "number"},
            ],
        });
        return {
            content: element("div", {class: "stack"}, table.element, result),
            update({summary, caches: {caches: all, total}}) {
                frame.count(outOf(all, total));
                const may = mayOperate(summary);
                table.update(all.map((cache) => ({...cache, empties: may && isOneSegment(cache.cache)})));
            },
        };
    },
};

/** How many of the look-ups found a value, if Caffeine records that. */
function found({hits, misses}) {
    return hits + misses > 0 ? `${Math.round(100 * hits / (hits + misses))} %` : "–";
}

function own({cache}, button) {
    return element("span", {class: "words"}, cache, button({
        path: `caches/${encodeURIComponent(cache)}`,
        title: `Empty ${cache} on all nodes`,
        text: "All values of this cache are removed on all nodes, and loaded again when they are needed.",
        told: () => "The other nodes are told.",
    }, "Empty"));
}

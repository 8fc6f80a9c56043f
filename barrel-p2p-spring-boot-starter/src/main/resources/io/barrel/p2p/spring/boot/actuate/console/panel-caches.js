// The caches of this node, with a button that empties one on all nodes, and the cache managers whose evictions stay on
// this node.

import {advice} from "./advice.js";
import {element} from "./dom.js";
import {number, outOf} from "./format.js";
import {pathOf} from "./node.js";
import {actions} from "./operation.js";
import {detailsOf, Table} from "./table.js";
import {BLANK, facts, message} from "./text.js";

export const caches = {
    id: "caches",
    title: "Caches",
    reads: () => ["caches"],
    build(frame) {
        const table = new Table({
            caption: "Caches of this node",
            empty: "This node has no cache whose evictions reach all nodes. With Caffeine, a method with @Cacheable has one.",
            key: (cache) => cache.cache,
            columns: [
                {title: "Cache", value: (cache) => cache.cache},
                {title: "Values", value: (cache) => number(cache.entries), kind: "number"},
                {title: "Hit ratio", value: hitRatio, kind: "number"},
                {title: "Actions", value: (cache, answers) => actions(answers, empty(cache)), kind: "actions"},
            ],
            pager: {list: "caches", label: "Search caches"},
        });
        const managers = new Table({
            caption: "Cache managers whose evictions stay on this node",
            empty: "None.",
            key: (manager) => manager.cacheManager,
            columns: [
                {title: "Cache manager", value: (manager) => manager.cacheManager},
                {title: "Reason", value: (manager) => message(manager.reason), kind: "below"},
            ],
            opens: "manager",
            details: detailsOf(({cacheManager, type, reason}, answers) =>
                [advice(answers, "caches", cacheManager), facts([["Type", type], ["Reason", message(reason)]])]),
        });
        managers.element.hidden = true;
        return {
            content: element("div", {class: "stack"}, table.element, managers.element),
            update(answers) {
                const {caches: all, total, local} = answers.caches;
                frame.count(outOf(all, total));
                table.update(all, answers);
                managers.element.hidden = local.length === 0;
                managers.update(local, answers);
            },
        };
    },
};

/** Known only if Caffeine records it. */
function hitRatio({hits, misses}) {
    return hits + misses > 0 ? `${Math.round(100 * hits / (hits + misses))} %` : BLANK;
}

function empty({cache}) {
    return {
        label: "Clear",
        title: `Clear ${cache} on all nodes`,
        text: "All values of this cache are removed on all nodes, and loaded again when they are needed.",
        path: pathOf("caches", {name: cache}),
        destructive: true,
        result: () => "The eviction is being sent to the other nodes.",
    };
}

// How work is divided among the nodes.

import {element, mark, outOf} from "./dom.js";
import {Table} from "./table.js";

export const shards = {
    id: "shards",
    title: "Shards",
    size: "half",
    reads: () => ["shards"],
    build(frame) {
        const table = new Table({
            caption: "Partitions of each group",
            empty: "No node takes part in a group. Sharding.join divides work among nodes.",
            key: (group) => group.group,
            columns: [
                {title: "Group", of: (group) => group.group},
                {title: "Partitions", of: (group) => `${group.partitions}`, kind: "number"},
                {title: "Of each node", of: ofEachNode},
                {title: "Unowned", of: (group) => (group.unowned > 0 ? mark(`${group.unowned}`, "warn") : "0"), kind: "number"},
            ],
        });
        const conflict = element("p", {class: "says", hidden: ""},
            "A conflicting node gets no partitions, because it says another number of them than the others.");
        const failure = element("p", {class: "says", hidden: ""},
            "Nobody serves a failed partition: its listener threw in acquired on this node. The node tries again, and its log has the cause.");
        return {
            content: element("div", {class: "stack"}, table.element, conflict, failure),
            update(answers) {
                const {shards: groups, total} = answers.shards;
                frame.count(outOf(groups, total));
                table.update(groups);
                conflict.hidden = groups.every((group) => group.conflicting.length === 0);
                failure.hidden = groups.every((group) => failed(group) === 0);
            },
        };
    },
};

function ofEachNode(group) {
    const {owners, conflicting} = group;
    const item = (node, has) => element("li", {}, element("span", {class: "soft"}, node), " ", has);
    return element("ul", {class: "pairs"},
        ...owners.map(({node, partitions}) => item(node, `${partitions}`)),
        ...conflicting.map((node) => item(node, mark("conflicting", "bad"))),
        ...(failed(group) > 0 ? [item("this node", mark(`${failed(group)} failed`, "bad"))] : []));
}

// A node of an earlier release does not report failures.
function failed(group) {
    return group.failed?.length ?? 0;
}

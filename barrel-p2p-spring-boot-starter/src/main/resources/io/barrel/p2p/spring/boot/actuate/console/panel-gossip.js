// How this node sends broadcasts to its neighbours.

import {element, render} from "./dom.js";
import {bytes, plural} from "./format.js";
import {Table} from "./table.js";
import {facts, mark} from "./text.js";

export const gossip = {
    id: "gossip",
    title: "Gossip tree",
    reads: () => ["gossip"],
    build(frame) {
        const edges = new Table({
            caption: "Edges of this node",
            empty: "No neighbours.",
            key: (edge) => edge.node,
            columns: [
                {title: "Neighbour", value: (edge) => edge.node},
                {title: "Edge", value: (edge) => mark(edge.kind, edge.kind)},
                {title: "Broadcasts", value: (edge) => (edge.kind === "eager" ? "sent in full" : "announced by id")},
            ],
        });
        const numbers = element("div");
        return {
            content: element("div", {class: "stack"}, edges.element, numbers),
            update(answers) {
                const {eager, lazy, cachedMessages, cachedBytes, missing} = answers.gossip;
                frame.count(`${eager.length} eager, ${lazy.length} lazy`);
                edges.update([
                    ...eager.map((node) => ({node, kind: "eager"})),
                    ...lazy.map((node) => ({node, kind: "lazy"})),
                ]);
                render(numbers, facts([
                    ["Kept for repairs", `${plural(cachedMessages, "broadcast", "broadcasts")}, ${bytes(cachedBytes)}`],
                    ["Announced, not received", `${missing}`],
                ]));
            },
        };
    },
};

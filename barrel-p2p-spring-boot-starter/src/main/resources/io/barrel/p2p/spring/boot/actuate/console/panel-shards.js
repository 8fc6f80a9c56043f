// How work is divided among the nodes; of the open group, the owner of each partition.

import {advice} from "./advice.js";
import {element, render} from "./dom.js";
import {number, outOf} from "./format.js";
import {pathOf} from "./node.js";
import {searched} from "./pager.js";
import {Table} from "./table.js";
import {BLANK, facts, mark, names, pairs} from "./text.js";

export const shards = {
    id: "shards",
    title: "Shards",
    reads: () => [searched("shards")],
    build(frame) {
        const table = new Table({
            caption: "Groups by name",
            empty: "No node takes part in a group. Sharding.join divides work among nodes.",
            key: (group) => group.group,
            columns: [
                {title: "Group", value: (group) => group.group},
                {title: "Partitions", value: (group) => number(group.partitions), kind: "number"},
                {title: "Moving", value: (group) => number(group.moving), kind: "number"},
                {title: "Unowned", value: (group) => (group.unowned > 0 ? mark(number(group.unowned), "bad") : "0"), kind: "number"},
                {title: "Owners", value: owners},
            ],
            pager: {list: "shards", label: "Search groups"},
            opens: "group",
            details,
        });
        return {
            content: table.element,
            details: () => table.reads(),
            update(answers) {
                const {shards: groups, total} = answers[searched("shards")];
                frame.count(`${outOf(groups, total)} ${total === 1 ? "group" : "groups"}`);
                table.update(groups, answers);
            },
        };
    },
};

function owners({owners: all, conflicting, failed}) {
    return pairs([
        ...all.map(({node, partitions}) => [node, number(partitions)]),
        ...conflicting.map((node) => [node, mark("conflicting", "bad")]),
        ...(failed.length > 0 ? [["this node", mark(`${failed.length} failed`, "bad")]] : []),
    ]);
}

function details(name) {
    const partitions = new Table({
        caption: "Owner of each partition",
        empty: "None.",
        key: ({partition}) => `${partition}`,
        columns: [
            {title: "Partition", value: ({partition}) => `${partition}`},
            {title: "Owner", value: ({owner, failed}) => (failed ? mark("failed on this node", "bad") : owner ?? mark("nobody", "bad"))},
            {title: "Moving to", value: ({movingTo}) => movingTo ?? BLANK},
        ],
        pager: {list: "group", label: "Partition or node", states: ["unowned", "moving"]},
    });
    const about = element("div", {class: "stack"});
    const path = () => {
        const {search, ...page} = partitions.query();
        return pathOf("shards", {name, [/^\d{1,9}$/.test(search) ? "partition" : "search"]: search, ...page});
    };
    return {
        element: element("div", {class: "stack"}, about, partitions.element),
        reads: () => [path()],
        update({held, acquiring, conflicting, failed}, answers) {
            render(about, advice(answers, "shards", name), facts([
                ["Group", name],
                ["On this node", `${number(held)} held, ${number(acquiring)} being acquired`],
                ["Conflicting", conflicting.length > 0 && element("span", {}, names(conflicting),
                    ". A conflicting node gets no partitions, because its partition count differs from that of the others.")],
                ["Failed", failed.length > 0
                    && "Nobody serves a failed partition: ShardListener.acquired threw on this node. The node retries, and its log has the cause."],
            ]));
            const page = answers[path()];
            if (page) {
                partitions.updatePage(page.assignments.map((one) => ({...one, failed: failed.includes(one.partition)})), page.matching, answers);
            }
        },
    };
}

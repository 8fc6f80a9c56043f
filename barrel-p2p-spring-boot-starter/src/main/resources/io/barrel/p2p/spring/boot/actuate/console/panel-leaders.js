// Who leads, with a button where this node does.

import {element, mark, outOf} from "./dom.js";
import {isOneSegment, mayOperate, operations} from "./operation.js";
import {Table} from "./table.js";

export const leaders = {
    id: "leaders",
    title: "Leaders",
    size: "half",
    reads: () => ["leaders"],
    build(frame) {
        const {result, button} = operations(frame.look);
        const table = new Table({
            caption: "Leader of each election",
            empty: "No node takes part in an election. A method with @LeaderOnly makes its node a candidate.",
            key: (led) => led.election,
            columns: [
                {title: "Election", of: (led) => led.election},
                {title: "Leader", of: (led) => (led.resigns ? own(led, button) : led.leader ?? mark("nobody", "warn"))},
                {title: "Candidates", of: (led) => led.candidates.join(", ") || "–"},
            ],
        });
        return {
            content: element("div", {class: "stack"}, table.element, result),
            update({summary, leaders: {leaders: elections, total}}) {
                frame.count(outOf(elections, total));
                const may = mayOperate(summary);
                table.update(elections.map((led) =>
                    ({...led, resigns: may && led.leader === summary.node.id && isOneSegment(led.election)})));
            },
        };
    },
};

function own(led, button) {
    return element("span", {class: "words"}, led.leader, button({
        path: `leaders/${encodeURIComponent(led.election)}`,
        title: `Resign from ${led.election}`,
        text: "This node stops leading and is no candidate for a minute. Another candidate takes over; if there is none, nobody leads"
            + " until then.",
        told: () => "This node does not lead any more.",
    }, "Resign"));
}

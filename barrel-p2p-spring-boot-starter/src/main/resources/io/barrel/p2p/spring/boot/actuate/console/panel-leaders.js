// Who leads, with a button where this node does.

import {advice} from "./advice.js";
import {outOf} from "./format.js";
import {pathOf} from "./node.js";
import {actions} from "./operation.js";
import {searched} from "./pager.js";
import {detailsOf, Table} from "./table.js";
import {facts, mark, names, someNames} from "./text.js";

export const leaders = {
    id: "leaders",
    title: "Leaders",
    reads: () => [searched("leaders")],
    build(frame) {
        const table = new Table({
            caption: "Elections by name",
            empty: "No node takes part in an election. A method with @LeaderOnly makes its node a candidate.",
            key: (led) => led.election,
            columns: [
                {title: "Election", value: (led) => led.election},
                {title: "Leader", value: (led) => led.leader ?? mark("nobody", "bad")},
                {title: "Candidates", value: (led) => someNames(led.candidates)},
                {title: "Actions", value: (led, answers) => actions(answers, ...operations(led, answers.summary.node)), kind: "actions"},
            ],
            pager: {list: "leaders", label: "Search elections"},
            opens: "election",
            details: detailsOf(({election, leader, term, candidates}, answers) => [
                advice(answers, "leaders", election),
                facts([["Election", election], ["Leader", leader], ["Term", term], ["Candidates", names(candidates)]]),
            ]),
        });
        return {
            content: table.element,
            update(answers) {
                const {leaders: elections, total} = answers[searched("leaders")];
                frame.count(`${outOf(elections, total)} ${total === 1 ? "election" : "elections"}`);
                table.update(elections, answers);
            },
        };
    },
};

function operations({election, leader}, self) {
    return !leader || leader !== self.id ? [] : [{
        label: "Resign",
        title: `Resign from ${election}`,
        text: "This node resigns as leader and is not a candidate for a minute. Another candidate takes over; if there is none, there is no leader until then.",
        path: pathOf("leaders", {name: election}),
        destructive: true,
        result: () => "This node is no longer the leader.",
    }];
}

// A summary of the node.

import {element, render} from "./dom.js";
import {age, number} from "./format.js";
import {syncState} from "./panel-replication.js";
import {facts, mark, message} from "./text.js";

const STATES = {joined: "good", alone: "good", joining: "warn", isolated: "bad", left: "idle", stopped: "idle"};

export const node = {
    id: "this-node",
    title: "This node",
    reads: () => [],
    build() {
        const content = element("div");
        return {
            content,
            update({summary}) {
                const {node: self, failure, members, sync} = summary;
                render(content, facts([
                    ["State", state(self, members)],
                    ["Not ready", summary.notReady && message(summary.notReady.map(({detail}) => detail).join(" "))],
                    ["Failure", failure && message(`${failure.problem} ${failure.remedy}`)],
                    ["Address", self.id && element("span", {}, element("code", {class: "whole"}, self.address), " UDP")],
                    ["Up for", self.id && age(self.startedAt)],
                    ["Members", counts(members)],
                    ["Data", self.id && sync && syncState(sync)],
                    ["Services", number(summary.services)],
                    ["Connections", number(summary.connections)],
                    ["Incarnation", self.id && element("code", {}, self.incarnation)],
                    ["Version", self.version],
                    ["Endpoint", summary.access === "unrestricted" ? "unrestricted" : "read-only"],
                ]));
            },
        };
    },
};

/** A node that has outlived all other members tries its seed nodes again, which the endpoint calls `joining`. */
function state(self, {alive, suspect, dead, left}) {
    if (self.state === "joining" && alive + suspect === 1 && dead + left > 0) {
        return mark("only live member", dead > 0 ? "warn" : "good");
    }
    return mark(self.state, STATES[self.state] ?? "idle");
}

function counts(members) {
    const others = ["suspect", "dead", "left"].filter((status) => members[status] > 0)
        .map((status) => `, ${members[status]} ${status}`);
    return `${members.alive} alive${others.join("")}`;
}

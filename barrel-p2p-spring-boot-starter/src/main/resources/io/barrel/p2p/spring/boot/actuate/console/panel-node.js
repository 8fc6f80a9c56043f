// A summary of the node.

import {age, element, facts, mark} from "./dom.js";

const STATES = {joined: "good", alone: "good", joining: "warn", isolated: "bad", left: "idle", stopped: "idle"};
const SYNC_STATES = {synchronized: "good", waiting: "warn", synchronizing: "warn", full: "bad"};

export const node = {
    id: "this-node",
    title: "This node",
    size: "narrow",
    reads: () => [],
    build() {
        const content = element("div");
        return {
            content,
            update({summary}) {
                const {node, members} = summary;
                const pairs = [["State", mark(node.state, STATES[node.state] ?? "idle")]];
                if (summary.failure) {
                    pairs.push(["Failure", `${summary.failure.problem} ${summary.failure.remedy}`]);
                }
                if (node.id) {
                    pairs.push(["Address", element("span", {}, element("code", {}, node.address), " UDP")]);
                    pairs.push(["Up for", age(node.startedAt)]);
                }
                pairs.push(["Members", counts(members)]);
                if (node.id && summary.sync) {
                    pairs.push(["Data", data(summary.sync)]);
                }
                pairs.push(["Services", `${summary.services}`]);
                pairs.push(["Connections", `${summary.connections}`]);
                if (node.id) {
                    pairs.push(["Incarnation", element("code", {}, node.incarnation)]);
                    pairs.push(["Version", node.version]);
                }
                pairs.push(["Endpoint", summary.access === "unrestricted" ? "unrestricted" : "read-only"]);
                content.replaceChildren(facts(pairs));
            },
        };
    },
};

function data({state, progress, problem}) {
    const percent = state === "synchronizing" ? ` ${Math.floor(100 * progress)} %` : "";
    return element("span", {}, mark(state, SYNC_STATES[state] ?? "idle"), percent, problem ? ` ${problem}` : "");
}

function counts(members) {
    const others = ["suspect", "dead", "left"].filter((status) => members[status] > 0)
        .map((status) => `, ${members[status]} ${status}`);
    return `${members.alive} alive${others.join("")}`;
}

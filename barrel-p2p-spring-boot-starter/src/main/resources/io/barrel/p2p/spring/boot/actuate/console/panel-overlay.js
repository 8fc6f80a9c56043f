// The overlay: the views of this node, or those of all members. The tables below show the same data as the drawing.

import {parameter, replaceParameters} from "./address.js";
import {consoles, together} from "./cluster.js";
import {element, setText, svg} from "./dom.js";
import {drawCluster, drawNode} from "./drawing.js";
import {age, millis, plural} from "./format.js";
import {Table} from "./table.js";
import {BLANK, mark, message, pairs} from "./text.js";

export const overlay = {
    id: "overlay",
    title: "Overlay",
    reads: () => ["views", "gossip", "members"],
    build(frame) {
        const canvas = svg("svg", {class: "drawing", role: "group", "aria-label": "Loading"});
        const remark = element("p", {class: "remark"}, "");
        const tables = {node: nodeTables(), cluster: clusterTables()};
        const details = element("details", {}, element("summary", {}, "Show as tables"),
            tables.node.element, tables.cluster.element);
        let latest = null;

        const redraw = () => {
            // Not redrawn during a click, so that its target does not move.
            if (latest !== null && (!isWhole() || latest.overlay) && canvas.clientWidth > 0 && !canvas.matches(":active")) {
                const text = isWhole() ? cluster(canvas, latest, tables.cluster) : own(canvas, latest, tables.node);
                canvas.setAttribute("aria-label", text);
                setText(remark, text);
            }
        };
        tables.cluster.element.hidden = true;
        const explained = legend();
        explained.show(false);
        // An element that is always as wide as the panel.
        const choice = element("div", {}, modes());
        new ResizeObserver(redraw).observe(choice);
        canvas.addEventListener("pointerup", () => setTimeout(redraw));
        return {
            content: element("div", {class: "stack"}, choice, canvas, explained.element, remark, details),
            details: () => (isWhole() ? ["overlay"] : []),
            update(answers) {
                const whole = isWhole();
                latest = {...answers};
                choice.querySelector(`input[value=${whole ? "cluster" : "node"}]`).checked = true;
                tables.node.element.hidden = whole;
                tables.cluster.element.hidden = !whole;
                explained.show(whole);
                if (whole && !answers.overlay) {
                    setText(remark, "Asking the members…");
                }
                redraw();
            },
        };
    },
};

function isWhole() {
    return parameter("overlay") === "cluster";
}

function modes() {
    const mode = (text, all) => {
        const radio = element("input", {type: "radio", name: "mode", value: all ? "cluster" : "node"});
        radio.checked = all === isWhole();
        radio.addEventListener("change", () => replaceParameters({overlay: all ? "cluster" : null}));
        return element("label", {}, radio, element("span", {}, text));
    };
    return element("fieldset", {class: "modes"}, element("legend", {}, "Show"),
        mode("This node", false), mode("Whole cluster", true));
}

/** The legend of lines and dots. Each of the two drawings has dots that the other does not have. */
function legend() {
    const line = (kind) => svg("svg", {class: "sample", viewBox: "0 0 28 10", "aria-hidden": "true"},
        svg("line", {class: `edge ${kind}`, x1: 1, y1: 5, x2: 27, y2: 5}));
    const spot = (kind) => svg("svg", {class: "sample", viewBox: "0 0 28 10", "aria-hidden": "true"},
        svg("g", {class: `node ${kind}`}, svg("circle", {cx: 14, cy: 5, r: 4})));
    const item = (sample, text) => element("li", {}, sample, text);
    const spare = item(spot("spare"), "passive: known, not linked");
    const dead = item(spot("dead"), "dead");
    const silent = item(spot("silent"), "did not answer");
    return {
        element: element("ul", {class: "legend"}, item(line("eager"), "eager: broadcasts in full"),
            item(line("lazy"), "lazy: announcements only"), spare, dead, silent),
        show(all) {
            spare.hidden = all;
            dead.hidden = all;
            silent.hidden = !all;
        },
    };
}

/** Draws this node's views. Returns a sentence that describes them. */
function own(canvas, {summary, views, gossip, members}, tables) {
    const kinds = new Map([
        ...gossip.eager.map((node) => [node, "eager"]),
        ...gossip.lazy.map((node) => [node, "lazy"]),
    ]);
    const statuses = new Map(members.members.map(({node, status}) => [node, status]));
    const self = summary.node.id;
    if (!self) {
        canvas.replaceChildren();
        canvas.setAttribute("height", 0);
        return "This node is stopped.";
    }
    const links = consoles(summary.node, members.members);
    drawNode(canvas, {self, active: views.active, passive: views.passive, kinds, statuses, links});
    tables.active.update(views.active.map((peer) => ({...peer, kind: kinds.get(peer.node) ?? BLANK})));
    tables.passive.update(views.passive.map((peer) => ({...peer, status: statuses.get(peer.node) ?? BLANK})));
    const dead = views.passive.filter(({node}) => statuses.get(node) === "dead").length;
    return `${self} has ${plural(views.active.length, "neighbour", "neighbours")} of at most ${views.activeSize}`
        + ` and ${plural(views.passive.length, "passive peer", "passive peers")} of at most ${views.passiveSize}.`
        + (dead > 0 ? ` ${plural(dead, "passive peer is", "passive peers are")} dead.` : "");
}

/** Draws the views of all members. Returns a sentence that describes them. */
function cluster(canvas, {summary, members, overlay: reports}, tables) {
    const {nodes, edges, unanswered} = together(reports);
    const links = consoles(summary.node, members.members);
    drawCluster(canvas, {self: summary.node.id, nodes, edges, unanswered, links});
    tables.nodes.update(reports.nodes);
    tables.unanswered.update(reports.unanswered);
    const eager = edges.filter((edge) => edge.kind === "eager").length;
    const silent = reports.unanswered.length === 0 ? "" : ` ${reports.unanswered.length} did not answer.`;
    return `${plural(reports.nodes.length, "member reports", "members report")} ${plural(edges.length, "edge", "edges")}:`
        + ` ${eager} eager, ${edges.length - eager} lazy.${silent}`;
}

function nodeTables() {
    const active = new Table({
        caption: "Active view, oldest first",
        empty: "No neighbours.",
        key: (peer) => peer.node,
        columns: [
            {title: "Node", value: (peer) => peer.node},
            {title: "Edge", value: (peer) => (peer.kind === BLANK ? BLANK : mark(peer.kind, peer.kind))},
            {title: "RTT", value: (peer) => millis(peer.rttMillis), kind: "number"},
            {title: "Since", value: (peer) => age(peer.since)},
            {title: "Address", value: (peer) => peer.address, kind: "code"},
        ],
    });
    const passive = new Table({
        caption: "Passive view, most recently seen first",
        empty: "No passive peers.",
        key: (peer) => peer.node,
        columns: [
            {title: "Node", value: (peer) => peer.node},
            {title: "Status", value: (peer) => peer.status},
            {title: "Last seen", value: (peer) => age(peer.lastSeen)},
            {title: "Failures", value: (peer) => `${peer.failures}`, kind: "number"},
            {title: "Address", value: (peer) => peer.address, kind: "code"},
        ],
    });
    return {active, passive, element: element("div", {class: "stack"}, active.element, passive.element)};
}

function clusterTables() {
    const nodes = new Table({
        caption: "Active views of the members",
        empty: "No member answered.",
        key: (node) => node.node,
        columns: [
            {title: "Node", value: (node) => node.node},
            {title: "Neighbours", value: (node) => neighbours(node.neighbours)},
        ],
    });
    const unanswered = new Table({
        caption: "Members that did not answer",
        empty: "All answered.",
        key: (node) => node.node,
        columns: [
            {title: "Node", value: (node) => node.node},
            {title: "Reason", value: (node) => message(node.reason), kind: "below"},
        ],
    });
    return {nodes, unanswered, element: element("div", {class: "stack"}, nodes.element, unanswered.element)};
}

function neighbours(list) {
    return pairs(list.map(({node, eager, rttMillis}) => [node, `${eager ? "eager" : "lazy"}, ${millis(rttMillis)}`]));
}

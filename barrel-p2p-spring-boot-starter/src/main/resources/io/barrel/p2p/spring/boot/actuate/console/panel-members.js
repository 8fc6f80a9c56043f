// The members of the cluster, and the last suspicions.

import {advice} from "./advice.js";
import {consoles} from "./cluster.js";
import {element, render} from "./dom.js";
import {age, clock, moment, number, outOf} from "./format.js";
import {Table} from "./table.js";
import {BLANK, facts, fingerprint, mark, pairs} from "./text.js";

const STATUS = {alive: "good", suspect: "warn", dead: "bad", left: "idle"};
const OUTCOME = {open: "warn", refuted: "good", confirmed: "bad", overtaken: "idle"};

export const members = {
    id: "members",
    title: "Members",
    reads: () => ["members"],
    build(frame) {
        const all = new Table({
            caption: "Members of the cluster, newest change first",
            empty: "None: the node is stopped.",
            key: (member) => member.node,
            text: (member) => `${member.node} ${member.status} ${member.address}`,
            columns: [
                {title: "Node", value: (member) => member.node},
                {title: "Status", value: (member) => mark(member.status, STATUS[member.status] ?? "idle")},
                {title: "Since", value: (member) => age(member.since)},
                {title: "Address", value: (member) => member.address, kind: "code"},
                {title: "Version", value: (member) => member.version ?? BLANK},
                {title: "Metadata", value: metadata},
                {title: "Console", value: ({link}) => (link ? element("a", {href: link, class: "line"}, new URL(link).host) : BLANK)},
            ],
            pager: {list: "members", label: "Search members"},
            opens: "member",
            details,
        });
        const suspicions = new Table({
            caption: "Suspicions, newest first",
            empty: "No member was suspected.",
            key: (suspicion) => `${suspicion.node} ${suspicion.incarnation} ${suspicion.since}`,
            text: (suspicion) => `${suspicion.node} ${suspicion.accuser}`,
            columns: [
                {title: "Node", value: (suspicion) => suspicion.node},
                {title: "Outcome", value: (suspicion) => mark(suspicion.outcome, OUTCOME[suspicion.outcome] ?? "idle")},
                {title: "Accuser", value: (suspicion) => suspicion.accuser},
                {title: "Reason", value: (suspicion) => suspicion.reason},
                {title: "Received", value: (suspicion) => clock(suspicion.since)},
                {title: "Ended", value: (suspicion) => (suspicion.ended ? clock(suspicion.ended) : BLANK)},
            ],
            pager: {list: "suspicions", label: "Search suspicions"},
        });
        return {
            content: element("div", {class: "stack"}, all.element, suspicions.element),
            details: () => all.reads(),
            update(answers) {
                const {members: list, total, suspicions: history} = answers.members;
                const links = consoles(answers.summary.node, list);
                frame.count(outOf(list, total));
                all.update(list.map((member) => ({...member, link: links.get(member.node)})), answers);
                suspicions.update(history, answers);
            },
        };
    },
};

function details() {
    const content = element("div", {class: "stack"});
    return {
        element: content,
        reads: () => ["trust"],
        update(member, answers) {
            render(content, advice(answers, "members", member.node), facts([
                ["Node", member.node],
                ["Since", moment(member.since)],
                ["Accuser", member.accuser],
                ["Reason", member.reason],
                ["Incarnation", element("code", {}, member.incarnation)],
                ["Metadata", metadata(member)],
                ["Console", member.link && element("a", {href: member.link, class: "whole"}, member.link)],
                ["Pinned key", answers.trust && member.node !== answers.summary.node.id && pinnedKey(member.node, answers.trust)],
            ]));
        },
    };
}

function pinnedKey(node, {pins, total}) {
    const pin = pins.find((one) => one.node === node);
    if (pin) {
        return fingerprint(pin.fingerprint);
    }
    return pins.length < total ? `not among the newest ${number(pins.length)} pins` : "none on this node";
}

/** Without the pair `console`, whose address may have no host: the link has the complete one. */
function metadata(member) {
    return pairs(Object.entries(member.metadata).filter(([key]) => key !== "console"));
}

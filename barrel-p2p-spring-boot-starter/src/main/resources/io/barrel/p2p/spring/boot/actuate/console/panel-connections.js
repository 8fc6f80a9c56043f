// The open links, and how good the paths to their other ends are.

import {age, bytes, millis, moment, number, outOf} from "./format.js";
import {detailsOf, Table} from "./table.js";
import {BLANK, facts, mark} from "./text.js";

export const connections = {
    id: "connections",
    title: "Connections",
    reads: () => ["connections", "paths"],
    build(frame) {
        const table = new Table({
            caption: "Links, newest first",
            empty: "No open links.",
            key: (link) => `${link.node} ${link.since}`,
            text: (link) => `${link.node} ${address(link)}`,
            columns: [
                {title: "Peer", value: (link) => link.node},
                {title: "Use", value: (link) => mark(link.active ? "overlay" : "on demand", link.active ? "good" : "idle")},
                {title: "Address", value: address, kind: "code"},
                {title: "Dialled by", value: (link) => (link.dialled ? "this node" : "peer")},
                {title: "Proof", value: (link) => link.assurance.replace("_", " ")},
                {title: "RTT", value: (link) => millis(link.rttMillis), kind: "number"},
                {title: "Window", value: (link) => (link.path ? bytes(link.path.window) : BLANK), kind: "number"},
                {title: "Lost", value: (link) => (link.path ? losses(link.path) : BLANK), kind: "number"},
                {title: "Age", value: (link) => age(link.since), kind: "number"},
                {title: "Sent", value: (link) => bytes(link.bytesSent), kind: "number"},
                {title: "Received", value: (link) => bytes(link.bytesReceived), kind: "number"},
            ],
            pager: {list: "connections", label: "Search links"},
            opens: "link",
            details: detailsOf((link) => [facts([
                ["Peer", link.node],
                ["Address", address(link)],
                ["Since", moment(link.since)],
                ["Control frames", `${number(link.framesSent)} sent, ${number(link.framesReceived)} received`],
                ["Packets", link.path && `${number(link.path.packetsSent)} sent, ${number(link.path.packetsLost)} lost`],
            ])]),
        });
        return {
            content: table.element,
            update(answers) {
                const {connections: links, total} = answers.connections;
                frame.count(outOf(links, total));
                const paths = new Map(answers.paths.paths.map((path) => [path.node, path]));
                table.update(links.map((link) => ({...link, path: paths.get(link.node)})));
            },
        };
    },
};

function address(link) {
    return link.via.length > 0 ? `over ${link.via.join(", ")}` : link.address;
}

function losses({packetsLost: lost, packetsSent: sent}) {
    const share = sent === 0 ? 0 : (100 * lost) / sent;
    return `${share.toFixed(1)} %`;
}

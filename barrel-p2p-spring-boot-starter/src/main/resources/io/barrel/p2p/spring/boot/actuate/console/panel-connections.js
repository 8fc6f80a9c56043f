// The open links, and how good the paths to their other ends are.

import {age, bytes, element, mark, millis, outOf} from "./dom.js";
import {Table} from "./table.js";

export const connections = {
    id: "connections",
    title: "Connections",
    size: "wide",
    reads: () => ["connections", "paths"],
    build(frame) {
        const table = new Table({
            caption: "Links, newest first",
            empty: "No open links.",
            key: (link) => `${link.node} ${link.since}`,
            columns: [
                {title: "Peer", of: (link) => link.node},
                {title: "Use", of: (link) => mark(link.active ? "overlay" : "on demand", link.active ? "good" : "idle")},
                {title: "Address", of: address, kind: "code"},
                {title: "Dialled by", of: (link) => (link.dialled ? "this node" : "peer")},
                {title: "Proof", of: (link) => link.assurance.replace("_", " ")},
                {title: "RTT", of: (link) => millis(link.rttMillis), kind: "number"},
                {title: "Window", of: (link) => (link.path ? bytes(link.path.window) : "–"), kind: "number"},
                {title: "Lost", of: (link) => (link.path ? losses(link.path) : "–"), kind: "number"},
                {title: "Age", of: (link) => age(link.since), kind: "number"},
                {title: "Sent", of: (link) => traffic(link.bytesSent, link.framesSent), kind: "number"},
                {title: "Received", of: (link) => traffic(link.bytesReceived, link.framesReceived), kind: "number"},
            ],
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
    return element("span", {title: `${lost} of ${sent} packets`}, `${share.toFixed(1)} %`);
}

function traffic(count, frames) {
    return element("span", {title: `${frames} control frames`}, bytes(count));
}

// The open streams of the application.

import {age, bytes, outOf} from "./format.js";
import {Table} from "./table.js";

export const streams = {
    id: "streams",
    title: "Streams",
    reads: () => ["streams"],
    build(frame) {
        const table = new Table({
            caption: "Open streams, newest first",
            empty: "No open streams.",
            key: (stream) => `${stream.node} ${stream.tag} ${stream.since}`,
            text: (stream) => `${stream.node} ${stream.tag}`,
            columns: [
                {title: "Stream", of: (stream) => stream.tag},
                {title: "Node", of: (stream) => stream.node},
                {title: "Opened by", of: (stream) => (stream.openedHere ? "this node" : "peer")},
                {title: "Age", of: (stream) => age(stream.since), kind: "number"},
                {title: "Written", of: (stream) => bytes(stream.written), kind: "number"},
                {title: "Read by peer", of: (stream) => bytes(stream.confirmed), kind: "number"},
                {title: "Received", of: (stream) => bytes(stream.arrived), kind: "number"},
            ],
            pager: {list: "streams", label: "Search streams"},
        });
        return {
            content: table.element,
            update(answers) {
                const {streams: open, total} = answers.streams;
                frame.count(outOf(open, total));
                table.update(open);
            },
        };
    },
};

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
                {title: "Stream", value: (stream) => stream.tag},
                {title: "Node", value: (stream) => stream.node},
                {title: "Opened by", value: (stream) => (stream.openedHere ? "this node" : "peer")},
                {title: "Age", value: (stream) => age(stream.since), kind: "number"},
                {title: "Written", value: (stream) => bytes(stream.written), kind: "number"},
                {title: "Read by peer", value: (stream) => bytes(stream.confirmed), kind: "number"},
                {title: "Received", value: (stream) => bytes(stream.arrived), kind: "number"},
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

// Whether this node has the cluster's maps, reminders and jobs, and how much space they take.

import {advice} from "./advice.js";
import {element, render} from "./dom.js";
import {bytes, number} from "./format.js";
import {facts, mark, words} from "./text.js";

const STATES = {synchronized: "good", waiting: "warn", synchronizing: "warn", full: "bad"};

export const replication = {
    id: "replication",
    title: "Replication",
    reads: () => [],
    build() {
        const content = element("div", {class: "stack"});
        return {
            content,
            update(answers) {
                const {sync} = answers.summary;
                render(content, advice(answers, "store"), advice(answers, "sync"), facts(!sync ? [] : [
                    ["State", syncState(sync)],
                    ["Entries", `${number(sync.entries)}, of which ${number(sync.tombstones)} are tombstones`],
                    ["Expected", sync.state !== "synchronized" && number(sync.expectedEntries)],
                    ["Heap", `${bytes(sync.bytes)} of ${bytes(sync.maxBytes)}`],
                    ["Set aside", sync.setAside > 0 && number(sync.setAside)],
                ]));
            },
        };
    },
};

export function syncState({state, progress}) {
    return words(mark(state, STATES[state] ?? "idle"), state === "synchronizing" ? `${Math.floor(100 * progress)} %` : "");
}

// What the cluster keeps in the application's database, and how far that lags.

import {advice} from "./advice.js";
import {element, render} from "./dom.js";
import {age, plural} from "./format.js";
import {facts, mark, message, prose} from "./text.js";

export const database = {
    id: "database",
    title: "Database",
    optional: true,
    reads: () => [],
    build(frame) {
        const content = element("div", {class: "stack"});
        return {
            content,
            update(answers) {
                const {summary} = answers;
                frame.show(Boolean(summary.database));
                if (summary.database) {
                    render(content, advice(answers, "database"), facts(describe(summary.database)));
                }
            },
        };
    },
};

function describe({cluster, store, discovery, outbox, exactlyOnce, lease}) {
    const pairs = [["Cluster", cluster]];
    if (store) {
        pairs.push(["Store", state(store.problem, lag(store))]);
        pairs.push(["Maps", rows(store.maps)]);
        pairs.push(["Reminders and jobs", rows(store.reminders)]);
    }
    if (discovery) {
        pairs.push(["Discovery", state(discovery.failure, `${plural(discovery.otherNodes, "other node", "other nodes")} listed`)]);
    }
    if (outbox) {
        pairs.push(["Outbox", `${outbox.pending} pending, ${outbox.skipped} skipped, ${outbox.recovered} recovered`]);
    }
    if (exactlyOnce) {
        pairs.push(["Exactly once", `${plural(exactlyOnce.duplicates, "duplicate", "duplicates")} skipped`]);
    }
    if (lease) {
        pairs.push(["Leases", state(lease.failure, `${lease.held} held by this node`)]);
    }
    return pairs;
}

function state(problem, text) {
    return element("div", {}, problem ? mark("failing", "bad") : mark("ok", "good"), ` ${text}`, ...(problem ? [". ", message(problem)] : []));
}

function lag({pending, lagMillis}) {
    return pending === 0 ? "no change is pending" : `${plural(pending, "change", "changes")} pending for ${(lagMillis / 1000).toFixed(1)} s`;
}

function rows(table) {
    if (!table) {
        return "not read yet";
    }
    const counts = `${plural(table.entries, "entry", "entries")}, ${plural(table.tombstones, "tombstone", "tombstones")}`;
    return element("span", {}, `${counts} as of `, age(table.reconciledAt), prose(` ago, when ${table.reconciledBy} reconciled the table`));
}

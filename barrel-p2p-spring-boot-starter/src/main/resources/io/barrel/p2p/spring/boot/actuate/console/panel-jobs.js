// When jobs run, what became of the last runs, and buttons for operators.

import {Choice, entry} from "./choice.js";
import {element, mark, moment, outOf, plural} from "./dom.js";
import {isOneSegment, mayOperate, operations} from "./operation.js";
import {lastRuns, running, schedule, words} from "./runs.js";
import {Table} from "./table.js";

export const jobs = {
    id: "jobs",
    title: "Jobs",
    size: "wide",
    reads: () => ["schedules"],
    details: () => (chosen === null ? [] : [entry("schedules", chosen)]),
    build(frame) {
        let latest = null;
        const runs = lastRuns(false);
        const show = () => {
            runs.element.hidden = chosen === null;
            runs.update((chosen !== null && latest?.[entry("schedules", chosen)]?.lastRuns) || []);
        };
        const choice = new Choice("Last runs of", (job) => {
            chosen = job;
            show();
            frame.look();
        });
        show();
        const {result, button} = operations(frame.look);
        const table = new Table({
            caption: "Runs of each job, in the time zone of this browser",
            empty: "No node has a job. A method with @P2pScheduled is one.",
            key: (job) => job.job,
            columns: [
                {title: "Job", of: (job) => job.job},
                {title: "Schedule", of: (job) => schedule(job.recurrence)},
                {title: "Next run", of: next},
                {title: "Last run", of: last},
                {title: "Where", of: where},
                {title: "Attempts", of: (job) => `${job.attempts || (job.lastRun?.attempt ?? 0)}`, kind: "number"},
                {title: "Last failure", of: failure},
                {title: "Change", of: (job) => changes(job, button)},
            ],
        });
        return {
            content: element("div", {class: "stack"}, table.element, result, choice.element, runs.element),
            update(answers) {
                latest = answers;
                const {schedules, total} = answers.schedules;
                frame.count(outOf(schedules, total));
                const may = mayOperate(answers.summary);
                table.update(schedules.map((job) => ({...job, may})));
                choice.update(schedules.map((job) => job.job));
                show();
            },
        };
    },
};

/** The job whose last runs are shown. */
let chosen = null;

function next(job) {
    if (job.off) {
        return mark("turned off", "idle");
    }
    if (job.pauseIgnoredBy) {
        return mark(`paused, but ${job.pauseIgnoredBy.join(", ")} may run it`, "bad");
    }
    if (job.pausedSince) {
        return words(mark("paused", "warn"), "since", moment(job.pausedSince));
    }
    if (job.nodes.length === 0) {
        return mark("no node can run it", "bad");
    }
    return job.next ? moment(job.next) : "–";
}

function last({lastRun}) {
    if (!lastRun) {
        return "–";
    }
    return lastRun.error ? words(moment(lastRun.startedAt), mark("failed", "bad")) : moment(lastRun.startedAt);
}

function where(job) {
    if (job.runningAt) {
        return running(job);
    }
    return job.overrunning ? mark("a run on this node ignores its interrupt", "bad") : job.lastRun?.node ?? "–";
}

function failure({lastFailure}) {
    if (!lastFailure) {
        return "–";
    }
    const {startedAt, node, attempt, givenUp, error} = lastFailure;
    const end = givenUp ? `given up after ${plural(attempt, "attempt", "attempts")}` : `attempt ${attempt}`;
    return element("span", {}, moment(startedAt), ` at ${node}, ${end}: ${error}`);
}

/** What an operator can do with a job. */
function changes({may, job, nodes, runningAt, pausedSince}, button) {
    if (!may || !isOneSegment(job) || (nodes.length === 0 && !runningAt && !pausedSince)) {
        return "–";
    }
    const change = (what, label, title, text, told) =>
        button({path: `schedules/${encodeURIComponent(job)}`, parameters: {change: what}, title, text, told: () => told}, label);
    return words(
        runningAt
            ? change("interrupt", "Interrupt", `Interrupt ${job}`,
                "The thread of the run is interrupted, and the attempt counts as failed. The next attempt follows unless the job is paused.",
                "Its node interrupts the run.")
            : change("now", "Run now", `Run ${job} now`,
                "One of the nodes that have the job runs it at once. Its next tick stays as it is.",
                "It runs as soon as a node has a thread for it."),
        pausedSince
            ? change("resume", "Resume", `Resume ${job}`,
                "The job goes on with its next tick. The ticks during the pause do not run.",
                "It goes on.")
            : change("pause", "Pause", `Pause ${job}`,
                "No node begins a run until the job is resumed, not even after a restart. A run that is under way continues.",
                "No run begins."));
}

// What jobs and reminders have in common.

import {element} from "./dom.js";
import {duration, moment} from "./format.js";
import {detailsOf, Table} from "./table.js";
import {BLANK, facts, mark, message} from "./text.js";

/** A table of runs that ended, for the details of a `job` or a `topic`. Those of a topic name their reminders. */
export function lastRuns(subject) {
    return new Table({
        caption: "Last runs, latest first",
        empty: "None has ended yet.",
        key: (run) => `${run.startedAt} ${run.node} ${run.reminder ?? run.attempt}`,
        columns: [
            ...(subject === "topic" ? [{title: "Reminder", value: (run) => run.reminder}] : []),
            {title: "Scheduled for", value: (run) => moment(run.scheduledFor)},
            {title: "Started", value: (run) => moment(run.startedAt)},
            {title: "Duration", value: (run) => duration(run.tookMillis), kind: "number"},
            {title: "Node", value: (run) => run.node},
            {title: "Attempt", value: (run) => `${run.attempt}`, kind: "number"},
            {title: "Result", value: ({error, givenUp}) => (error ? mark(givenUp ? "given up" : "failed", "bad") : mark("done", "good"))},
            {title: "Error", value: shortError, kind: "below"},
        ],
        opens: `${subject}.run`,
        details: detailsOf((run) => [facts([["Error", run.error ? causes(run.error) : "none"]])]),
    });
}

/** `every:PT1H30M` as `every 1h30m`, `fixed-delay:PT5M` as `5m after each run`, and cron without its prefix. */
export function schedule(recurrence) {
    const [, delay] = /^fixed-delay:PT(.+)/.exec(recurrence) ?? [];
    if (delay) {
        return `${delay.toLowerCase()} after each run`;
    }
    const [, interval] = /^every:PT(.+)/.exec(recurrence) ?? [];
    return interval ? `every ${interval.toLowerCase()}` : recurrence.replace(/^cron:/, "");
}

/** The state of a run that is under way. */
export function running({overrunning}) {
    return overrunning ? mark("running too long", "warn") : mark("running", "good");
}

/** How many attempts the present occurrence has had, or else the last one. */
export function attempts(task) {
    return `${task.attempts || (task.lastRun?.attempt ?? 0)}`;
}

/** An error with each of its causes on a line. */
export function causes(error) {
    return element("div", {}, ...error.split("; caused by ").map((one, i) => element("div", {}, message(i === 0 ? one : `Caused by ${one}`))));
}

/** The error of a run without the package of its exception, which would fill the column. */
export function shortError(run) {
    return run?.error ? message(run.error.replace(/^(?:[a-z]\w*\.)+(?=[A-Z])/, "")) : BLANK;
}

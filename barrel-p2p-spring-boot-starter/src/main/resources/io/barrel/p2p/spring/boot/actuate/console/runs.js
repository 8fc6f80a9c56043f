// What the panels of jobs and of reminders have in common.

import {element, mark, moment} from "./dom.js";
import {Table} from "./table.js";

const SECOND = 1000;
const MINUTE = 60;

/** A table of runs that ended. Those of a topic name their reminders. */
export function lastRuns(ofTopic) {
    return new Table({
        caption: "Last runs, latest first",
        empty: "None has ended yet.",
        key: (run) => JSON.stringify(run),
        columns: [
            ...(ofTopic ? [{title: "Reminder", of: (run) => run.reminder}] : []),
            {title: "Scheduled for", of: (run) => moment(run.scheduledFor)},
            {title: "Began", of: (run) => moment(run.startedAt)},
            {title: "Took", of: (run) => duration(run.tookMillis), kind: "number"},
            {title: "Node", of: (run) => run.node},
            {title: "Attempt", of: (run) => `${run.attempt}`, kind: "number"},
            {title: "Result", of: result},
        ],
    });
}

/** `every:PT1H30M` as `every 1h30m`, `fixed-delay:PT5M` as `5m after each run`, and a cron expression without the word. */
export function schedule(recurrence) {
    const [, delay] = /^fixed-delay:PT(.+)/.exec(recurrence) ?? [];
    if (delay) {
        return `${delay.toLowerCase()} after each run`;
    }
    const [, interval] = /^every:PT(.+)/.exec(recurrence) ?? [];
    return interval ? `every ${interval.toLowerCase()}` : recurrence.replace(/^cron:/, "");
}

/** A run that is under way. */
export function running({runningAt, overrunning}) {
    return words(runningAt, overrunning ? mark("running too long", "bad") : mark("running", "good"));
}

/** Several things beside each other. */
export function words(...parts) {
    return element("span", {class: "words"}, ...parts);
}

function result({error, givenUp}) {
    return error ? words(mark(givenUp ? "given up" : "failed", "bad"), error) : mark("done", "good");
}

function duration(millis) {
    if (millis < SECOND) {
        return `${millis} ms`;
    }
    const seconds = Math.round(millis / SECOND);
    return seconds < MINUTE ? `${seconds} s` : `${Math.floor(seconds / MINUTE)} min ${seconds % MINUTE} s`;
}

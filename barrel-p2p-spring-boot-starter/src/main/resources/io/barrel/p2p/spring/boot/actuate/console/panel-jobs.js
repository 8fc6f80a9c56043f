// When jobs run, what became of the last runs, and buttons for operators.

import {advice} from "./advice.js";
import {element, render} from "./dom.js";
import {moment, number, outOf, plural} from "./format.js";
import {pathOf, remove} from "./node.js";
import {actions} from "./operation.js";
import {searched} from "./pager.js";
import {attempts, causes, lastRuns, running, schedule, shortError} from "./runs.js";
import {Table} from "./table.js";
import {BLANK, facts, mark, names, prose} from "./text.js";

export const jobs = {
    id: "jobs",
    title: "Jobs",
    reads: () => [searched("schedules")],
    build(frame) {
        const table = new Table({
            caption: "Jobs by name",
            empty: "No node has a job. Declare one with @P2pScheduled.",
            key: (job) => job.job,
            columns: [
                {title: "Job", value: (job) => job.job},
                {title: "State", value: state},
                {title: "Schedule", value: (job) => schedule(job.recurrence)},
                {title: "Next run", value: (job) => moment(job.off || job.pausedSince || job.nodes.length === 0 ? null : job.next)},
                {title: "Last run", value: (job) => moment(job.lastRun?.startedAt)},
                {title: "Node", value: (job) => job.runningAt ?? job.lastRun?.node ?? BLANK},
                {title: "Last failure", value: (job) => shortError(job.lastFailure), kind: "below"},
                {title: "Actions", value: (job, answers) => actions(answers, ...operations(job)), kind: "actions"},
            ],
            pager: {list: "schedules", label: "Search jobs"},
            opens: "job",
            details,
        });
        return {
            content: table.element,
            details: () => table.reads(),
            update(answers) {
                const {schedules, total} = answers[searched("schedules")];
                frame.count(outOf(schedules, total));
                table.update(schedules, answers);
            },
        };
    },
};

function state(job) {
    if (job.runningAt || job.overrunning) {
        return running(job);
    }
    if (job.off) {
        return mark("turned off", "idle");
    }
    if (job.pausedSince) {
        return mark("paused", "idle");
    }
    if (job.nodes.length === 0) {
        return mark("no node", "warn");
    }
    return job.lastRun?.error ? mark("failing", "bad") : mark("scheduled", "good");
}

function details(name) {
    const path = pathOf("schedules", {name});
    const about = element("div", {class: "stack"});
    const runs = lastRuns("job");
    return {
        element: element("div", {class: "stack"}, about, runs.element),
        reads: () => [path],
        update(job, answers) {
            render(about, advice(answers, "schedules", name), facts([
                ["Job", name],
                ["Nodes that can run it", names(job.nodes)],
                ["Running on", job.runningAt ?? (job.overrunning && "this node, where a run ignores its interrupt")],
                ["Paused since", job.pausedSince && moment(job.pausedSince)],
                ["Attempts", attempts(job)],
                ["Missed ticks", job.missed > 0 && number(job.missed)],
                ["Last failure", job.lastFailure && failure(job.lastFailure)],
                ["Error", job.lastFailure && causes(job.lastFailure.error)],
            ]));
            if (answers[path]) {
                runs.update(answers[path].lastRuns, answers);
            }
        },
    };
}

function failure({startedAt, node, attempt, givenUp}) {
    const end = givenUp ? `given up after ${plural(attempt, "attempt", "attempts")}` : `attempt ${attempt}`;
    return element("span", {}, moment(startedAt), prose(` on ${node}, ${end}`));
}

function operations({job, nodes, runningAt, pausedSince}) {
    const deletion = nodes.length > 0 ? [] : [{
        label: "Delete",
        title: `Delete ${job}`,
        text: "No node lists the job any more. If a node declares it again, it starts with its next tick and is not paused.",
        path: pathOf("schedules", {name: job}),
        send: remove,
        destructive: true,
        result: () => "The cluster no longer has it.",
    }];
    if (nodes.length === 0 && !runningAt && !pausedSince) {
        return deletion;
    }
    const change = (what, result, operation) => ({path: pathOf("schedules", {name: job}), body: {change: what}, result: () => result, ...operation});
    return [
        runningAt
            ? change("interrupt", "Its node interrupts the run.", {
                label: "Interrupt",
                title: `Interrupt ${job}`,
                text: "The thread of the run is interrupted, and the attempt counts as failed. The next attempt follows unless the job is paused.",
                destructive: true,
            })
            : change("now", "It runs as soon as a node has a thread for it.", {
                label: "Run",
                title: `Run ${job} now`,
                text: "One of the nodes that have the job runs it at once. Its next tick stays as it is.",
            }),
        pausedSince
            ? change("resume", "It runs at its next tick.", {
                label: "Resume",
                title: `Resume ${job}`,
                text: "The job resumes at its next tick. The ticks during the pause do not run.",
            })
            : change("pause", "No new run starts.", {
                label: "Pause",
                title: `Pause ${job}`,
                text: "No node starts a run until the job is resumed, not even after a restart. A run in progress continues.",
            }),
        ...deletion,
    ];
}

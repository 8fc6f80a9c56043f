// The topics of reminders; of the open topic, its reminders with buttons for operators, and the last runs.

import {advice} from "./advice.js";
import {element, render} from "./dom.js";
import {moment, number, outOf, plural} from "./format.js";
import {pathOf} from "./node.js";
import {actions, toolbar} from "./operation.js";
import {searched} from "./pager.js";
import {attempts, causes, lastRuns, running, schedule, shortError} from "./runs.js";
import {detailsOf, Table} from "./table.js";
import {BLANK, facts, mark, names, prose, someNames} from "./text.js";

export const reminders = {
    id: "reminders",
    title: "Reminders",
    reads: () => [searched("reminders")],
    build(frame) {
        const table = new Table({
            caption: "Topics by name",
            empty: "No reminder is scheduled, and no node handles a topic. Handle one with @ReminderListener.",
            key: (topic) => topic.topic,
            columns: [
                {title: "Topic", value: (topic) => topic.topic},
                {title: "Waiting", value: (topic) => number(topic.waiting), kind: "number"},
                {title: "Overdue", value: (topic) => counted(topic.overdue, "warn"), kind: "number"},
                {title: "Overrunning", value: (topic) => counted(topic.overrunning, "warn"), kind: "number"},
                {title: "Failed", value: (topic) => counted(topic.failed, "bad"), kind: "number"},
                {title: "Next", value: (topic) => moment(topic.next)},
                {title: "Handled by", value: (topic) => (topic.nodes.length > 0 ? someNames(topic.nodes) : mark("no node", "warn"))},
            ],
            pager: {list: "reminders", label: "Search topics"},
            opens: "topic",
            details,
        });
        return {
            content: table.element,
            details: () => table.reads(),
            update(answers) {
                const {topics, total} = answers[searched("reminders")];
                frame.count(`${outOf(topics, total)} ${total === 1 ? "topic" : "topics"}`);
                table.update(topics, answers);
            },
        };
    },
};

function counted(count, kind) {
    return count > 0 ? mark(number(count), kind) : "0";
}

function details(topic) {
    const all = new Table({
        caption: "Reminders, failed ones first",
        empty: "None.",
        key: (reminder) => reminder.reminder,
        columns: [
            {title: "Reminder", value: (reminder) => reminder.reminder},
            {title: "State", value: state},
            {title: "Next", value: (reminder) => moment(reminder.next)},
            {title: "Repeats", value: (reminder) => (reminder.recurrence ? schedule(reminder.recurrence) : BLANK)},
            {title: "Attempts", value: attempts, kind: "number"},
            {title: "Last failure", value: (reminder) => shortError(reminder.lastRun), kind: "below"},
            {title: "Actions", value: (reminder, answers) => actions(answers, ...operations(topic, reminder)), kind: "actions"},
        ],
        hasToolbar: true,
        pager: {list: "topic", label: "Search reminders", states: ["failed", "retrying", "overdue", "overrunning", "running"]},
        opens: "topic.reminder",
        details: detailsOf(({reminder, runningAt, lastRun}) => [facts([
            ["Reminder", reminder],
            ["Running on", runningAt],
            ["Last run", lastRun ? moment(lastRun.startedAt) : "none"],
            ["Ran on", lastRun?.node],
            ["Error", lastRun?.error && causes(lastRun.error)],
        ])]),
    });
    const path = () => pathOf("reminders", {name: topic, ...all.query()});
    const above = element("div", {class: "stack"});
    const buttons = element("div", {class: "toolbar"});
    const below = element("div");
    const runs = lastRuns("topic");
    const why = element("p", {class: "remark", hidden: ""},
        prose("Reminders and their runs are shown only to operators, unless barrel.p2p.map.show-values is true."));
    return {
        element: element("div", {class: "stack"}, above, why, buttons, all.element, runs.element, below),
        reads: () => [path()],
        update({nodes, failed}, answers) {
            render(above, advice(answers, "reminders", topic));
            render(buttons, ...toolbar(answers, ...(failed > 0 ? onAllFailed(topic, all.query().search) : [])));
            render(below, facts([["Topic", topic], ["Handled by", names(nodes)]]));
            const page = answers[path()];
            if (page) {
                why.hidden = page.namesShown !== false;
                all.element.hidden = runs.element.hidden = !why.hidden;
                all.updatePage(page.reminders, page.matching, answers);
                runs.update(page.lastRuns, answers);
            }
        },
    };
}

function state(reminder) {
    if (reminder.runningAt) {
        return running(reminder);
    }
    if (reminder.failed) {
        return mark("failed", "bad");
    }
    if (reminder.overdue) {
        return mark("overdue", "warn");
    }
    if (reminder.retrying) {
        return mark("retrying", "warn");
    }
    return reminder.next ? mark("waiting", "idle") : mark("done", "good");
}

/** A reminder that is done only waits to be forgotten, and has no operations. */
function operations(topic, {reminder, runningAt, failed, next}) {
    if (!(runningAt || failed || next)) {
        return [];
    }
    const change = (what, result, operation) =>
        ({path: pathOf("reminders", {name: topic}), body: {reminder, change: what}, result: () => result, ...operation});
    return [
        runningAt
            ? change("interrupt", "Its node interrupts the handler.", {
                label: "Interrupt",
                title: `Interrupt ${reminder}`,
                text: "The thread of its handler is interrupted, and the attempt counts as failed. If attempts are left, the reminder fires again.",
                destructive: true,
            })
            : change("now", "It fires as soon as a node can handle it.", {
                label: "Fire",
                title: `Fire ${reminder} now`,
                text: "One of the nodes that handle the topic gets this reminder at once. If it repeats, its next time stays as it is.",
            }),
        change("cancel", "It does not fire any more.", {
            label: "Cancel",
            confirm: "Cancel the reminder",
            title: `Cancel ${reminder}`,
            text: "The reminder is removed on all nodes, with its payload. A handler that is running continues.",
            destructive: true,
        }),
    ];
}

/** Operations on the failed reminders that match the search, on all pages. */
function onAllFailed(topic, search) {
    const which = search ? "the failed matches" : "all failed";
    const each = `Each failed reminder of ${topic}${search ? ` whose name contains “${search}”` : ""}`;
    const change = (what, done, operation) => ({
        path: pathOf("reminders", {name: topic}),
        body: {state: "failed", search: search ?? "", change: what},
        result: ({count}) => `${plural(count, "reminder was", "reminders were")} ${done}.`,
        ...operation,
    });
    return [
        change("now", "fired", {
            label: `Fire ${which}`,
            title: `Fire ${which} of ${topic}`,
            text: `${each} fires again at once, with all its attempts.`,
        }),
        change("cancel", "cancelled", {
            label: `Cancel ${which}`,
            title: `Cancel ${which} of ${topic}`,
            text: `${each} is removed on all nodes, with its payload.`,
            destructive: true,
        }),
    ];
}

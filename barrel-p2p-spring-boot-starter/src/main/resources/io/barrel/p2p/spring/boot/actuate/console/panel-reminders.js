// What is to come, by topic; of one topic each reminder, with buttons, and the last runs.

import {Choice, entry} from "./choice.js";
import {element, mark, moment, outOf} from "./dom.js";
import {isOneSegment, mayOperate, operations} from "./operation.js";
import {lastRuns, running, schedule, words} from "./runs.js";
import {Table} from "./table.js";

export const reminders = {
    id: "reminders",
    title: "Reminders",
    size: "wide",
    reads: () => ["reminders"],
    details: () => (chosen === null ? [] : [entry("reminders", chosen)]),
    build(frame) {
        const topics = new Table({
            caption: "Reminders of each topic",
            empty: "None waits, and no node handles any. A method with @ReminderListener does.",
            key: (topic) => topic.topic,
            columns: [
                {title: "Topic", of: name},
                {title: "Next", of: (topic) => (topic.next ? moment(topic.next) : "–")},
                {title: "Waiting", of: (topic) => `${topic.waiting}`, kind: "number"},
                {title: "Overdue", of: (topic) => counted(topic.overdue), kind: "number"},
                {title: "Failed", of: (topic) => counted(topic.failed), kind: "number"},
                {title: "Handled by", of: (topic) => topic.nodes.join(", ") || mark("no node", "warn")},
            ],
        });
        const {result, button} = operations(frame.look);
        const all = new Table({
            caption: "Reminders of this topic, failed ones first",
            empty: "None.",
            key: (reminder) => reminder.reminder,
            columns: [
                {title: "Reminder", of: (reminder) => reminder.reminder},
                {title: "State", of: state},
                {title: "Next", of: (reminder) => (reminder.next ? moment(reminder.next) : "–")},
                {title: "Repeats", of: (reminder) => (reminder.recurrence ? schedule(reminder.recurrence) : "–")},
                {title: "Attempts", of: ({attempts, lastRun}) => `${attempts || (lastRun?.attempt ?? 0)}`, kind: "number"},
                {title: "Last failure", of: (reminder) => reminder.lastRun?.error ?? "–"},
                {title: "Change", of: (reminder) => changes(reminder, button)},
            ],
        });
        const runs = lastRuns(true);
        const total = element("p", {class: "says", hidden: ""});
        const topic = element("div", {class: "stack", hidden: ""}, all.element, total, result, runs.element);

        let latest = null;
        const show = () => {
            const content = chosen === null ? null : latest?.[entry("reminders", chosen)];
            topic.hidden = !content;
            if (content) {
                const may = mayOperate(latest.summary) && isOneSegment(content.topic);
                all.update(content.reminders.map((reminder) => ({...reminder, topic: content.topic, may})));
                total.hidden = content.reminders.length === content.total;
                total.textContent = `${outOf(content.reminders, content.total)} reminders are shown.`;
                runs.update(content.lastRuns);
            }
        };
        const choice = new Choice("Show the topic", (name) => {
            chosen = name;
            show();
            frame.look();
        });
        return {
            content: element("div", {class: "stack"}, topics.element, choice.element, topic),
            update(answers) {
                latest = answers;
                frame.count(outOf(answers.reminders.topics, answers.reminders.total));
                topics.update(answers.reminders.topics);
                choice.update(answers.reminders.topics.map((one) => one.topic));
                show();
            },
        };
    },
};

/** The topic whose reminders are shown. */
let chosen = null;

function name({topic, overrunning}) {
    return overrunning > 0 ? words(topic, mark(`${overrunning} running too long`, "bad")) : topic;
}

function counted(count) {
    return count > 0 ? mark(`${count}`, "bad") : "0";
}

function state({runningAt, overrunning, failed, overdue, next}) {
    if (runningAt) {
        return running({runningAt, overrunning});
    }
    if (failed) {
        return mark("failed", "bad");
    }
    if (overdue) {
        return mark("overdue", "bad");
    }
    return next ? mark("waiting", "idle") : mark("done", "good");
}

/** What an operator can do with a reminder. One that is done only waits to be forgotten. */
function changes({may, topic, reminder, runningAt, failed, next}, button) {
    if (!may || !(runningAt || failed || next)) {
        return "–";
    }
    const change = (what) => ({path: `reminders/${encodeURIComponent(topic)}`, parameters: {reminder, change: what}});
    const remove = button({
        ...change("cancel"),
        title: `Remove ${reminder}`,
        text: "This reminder does not come any more, on any node. A handler that is at work goes on.",
        told: () => "It does not come any more.",
    }, "Remove");
    if (runningAt) {
        return words(button({
            ...change("interrupt"),
            title: `Interrupt ${reminder}`,
            text: "The thread of its handler is interrupted, and the attempt counts as failed. If attempts are left, the reminder comes again.",
            told: () => "Its node interrupts the handler.",
        }, "Interrupt"), remove);
    }
    return words(button({
        ...change("now"),
        title: `Run ${reminder} now`,
        text: "One of the nodes that handle the topic gets this reminder at once. If it repeats, its next time stays as it is.",
        told: () => "It comes as soon as a node can handle it.",
    }, "Run now"), remove);
}

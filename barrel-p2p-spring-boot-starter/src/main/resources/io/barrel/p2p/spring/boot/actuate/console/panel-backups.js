// The files beside this node's store, with buttons that make a backup and an export.

import {element, render} from "./dom.js";
import {bytes, moment, outOf} from "./format.js";
import {post} from "./node.js";
import {toolbar} from "./operation.js";
import {Table} from "./table.js";

const BACK_UP = {
    title: "Create a backup",
    text: "This node copies its maps, reminders and jobs into a file beside its store. It keeps running meanwhile.",
    path: "store/backup",
    result: (backup) => `It has ${bytes(backup.bytes)} and is in ${backup.path}`,
};

const EXPORT = {
    title: "Download an export",
    text: "The file has all maps and reminders, unencrypted. Its first and last lines let an import verify that it is whole.",
    path: "store/export",
    send: download,
    result: ({name, size}) => `Your browser saves ${bytes(size)} as ${name}`,
};

/** How long the browser may take to begin saving a file. */
const SAVE_MILLIS = 60_000;

async function download(path, parameters) {
    const file = await (await post(path, JSON.stringify(parameters))).blob();
    const name = `export-${new Date().toISOString().replace(/[-:]|\.\d+/g, "")}.jsonl`;
    const href = URL.createObjectURL(file);
    element("a", {href, download: name}).click();
    setTimeout(() => URL.revokeObjectURL(href), SAVE_MILLIS);
    return {name, size: file.size};
}

export const backups = {
    id: "backups",
    title: "Backups",
    reads: () => ["store"],
    build(frame) {
        const table = new Table({
            caption: "Files beside the store, newest first",
            empty: "This node has no backup or export.",
            key: ({file}) => file,
            columns: [
                {title: "File", value: ({file}) => file},
                {title: "Size", value: (file) => bytes(file.bytes), kind: "number"},
                {title: "Written", value: ({modified}) => moment(modified)},
            ],
            pager: {list: "files", label: "Search files"},
        });
        const buttons = element("div", {class: "toolbar"});
        return {
            content: element("div", {class: "stack"}, table.element, buttons),
            update(answers) {
                const {files, total} = answers.store;
                frame.count(outOf(files, total));
                table.update([...files].sort((a, b) => Date.parse(b.modified) - Date.parse(a.modified)), answers);
                render(buttons, ...toolbar(answers, BACK_UP, EXPORT));
            },
        };
    },
};

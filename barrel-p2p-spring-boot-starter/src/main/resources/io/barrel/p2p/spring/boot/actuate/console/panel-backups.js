// The files beside this node's store, with a button that makes a backup.

import {element, render} from "./dom.js";
import {bytes, moment, outOf} from "./format.js";
import {toolbar} from "./operation.js";
import {Table} from "./table.js";

const BACK_UP = {
    title: "Create a backup",
    text: "This node copies its maps, reminders and jobs into a file beside its store. It keeps running meanwhile.",
    path: "store/backup",
    result: (backup) => `It has ${bytes(backup.bytes)} and is in ${backup.path}`,
};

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
                {title: "File", of: ({file}) => file},
                {title: "Size", of: (file) => bytes(file.bytes), kind: "number"},
                {title: "Written", of: ({modified}) => moment(modified)},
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
                render(buttons, ...toolbar(answers, BACK_UP));
            },
        };
    },
};

// Names of jobs, elections, groups and locks that another application uses too.

import {advice} from "./advice.js";
import {detailsOf, Table} from "./table.js";
import {facts} from "./text.js";

export const conflicts = {
    id: "conflicts",
    title: "Name conflicts",
    optional: true,
    reads: () => [],
    build(frame) {
        const table = new Table({
            caption: "Names that another application uses too",
            empty: "None.",
            key: ({name}) => name,
            columns: [
                {title: "Name", value: ({name}) => name},
                {title: "Kind", value: ({uses}) => distinct(uses, "kind").join(", ")},
                {title: "Also used by", value: ({uses}) => distinct(uses, "application").join(", ")},
            ],
            opens: "conflict",
            details: detailsOf(({name}, answers) => [
                advice(answers, "scope", name),
                facts([["Name", name], ["This application", answers.summary.scope.application], ["Scope", answers.summary.scope.name ?? "none"]]),
            ]),
        });
        return {
            content: table.element,
            update(answers) {
                const all = answers.summary.scope?.conflicts ?? [];
                const rows = distinct(all, "name").map((name) => ({name, uses: all.filter((use) => use.name === name)}));
                frame.show(rows.length > 0);
                frame.count(`${rows.length}`);
                table.update(rows, answers);
            },
        };
    },
};

function distinct(items, property) {
    return [...new Set(items.map((item) => item[property]))];
}

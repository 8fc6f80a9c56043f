// The maps of the application; of the open map, its keys with buttons for operators.

import {advice} from "./advice.js";
import {element, render} from "./dom.js";
import {number, outOf} from "./format.js";
import {operate, pathOf} from "./node.js";
import {actions, toolbar} from "./operation.js";
import {searched} from "./pager.js";
import {detailsOf, Table} from "./table.js";
import {BLANK, facts, prose} from "./text.js";

/** What the endpoint shows in place of bytes that are not UTF-8. Sent back, it would be another key. */
const NOT_TEXT = "\ufffd";

export const maps = {
    id: "maps",
    title: "Maps",
    reads: () => [searched("maps")],
    build(frame) {
        const table = new Table({
            caption: "Maps by name",
            empty: "No map has an entry, and this application has opened none.",
            key: (map) => map.map,
            columns: [
                {title: "Map", value: (map) => map.map},
                {title: "Entries", value: (map) => number(map.entries), kind: "number"},
                {title: "From a newer version", value: (map) => (map.hidden ? number(map.hidden) : BLANK), kind: "number"},
            ],
            pager: {list: "maps", label: "Search maps"},
            opens: "map",
            details,
        });
        return {
            content: table.element,
            details: () => table.reads(),
            update(answers) {
                const {maps: all, total} = answers[searched("maps")];
                frame.count(outOf(all, total));
                table.update(all, answers);
            },
        };
    },
};

function details(map) {
    const entries = new Table({
        caption: "Entries by key",
        empty: "None.",
        key: (entry) => entry.key,
        columns: [
            {title: "Key", value: (entry) => entry.key},
            {title: "Value", value: (entry) => entry.value, kind: "cut code"},
            {title: "Actions", value: (entry, answers) => actions(answers, ...operations(map, entry)), kind: "actions"},
        ],
        hasToolbar: true,
        pager: {list: "map", label: "Search keys"},
        opens: "map.key",
        details: detailsOf(({key, value}) => [facts([["Key", key], ["Value", element("code", {class: "value"}, value)]])]),
    });
    const path = () => pathOf("maps", {name: map, ...entries.query()});
    const above = element("div", {class: "stack"});
    const below = element("div", {class: "toolbar"});
    return {
        element: element("div", {class: "stack"}, above, entries.element, below),
        reads: () => [path()],
        update(_, answers) {
            render(above, advice(answers, "maps", map));
            const page = answers[path()];
            if (page) {
                entries.element.hidden = page.keysShown === false;
                entries.updatePage(page.entries.map((entry) => ({...entry, shown: page.valuesShown})), page.matching, answers);
                render(below, ...toolbar(answers, put(map)),
                    element("p", {class: "remark"}, remark(page)));
            }
        },
    };
}

function remark({keysShown, valuesShown}) {
    if (keysShown === false) {
        return prose("Keys are shown only to operators, unless barrel.p2p.map.show-values is true.");
    }
    return valuesShown ? "" : prose("Values are hidden unless barrel.p2p.map.show-values is true.");
}

function put(map) {
    return {
        label: "Put a key",
        confirm: "Save",
        title: `Put a key into ${map}`,
        text: "All nodes get the value. If the key exists, its value is replaced. Write an object as JSON.",
        path: pathOf("maps", {name: map}),
        fields: [{name: "key", label: "Key"}, {name: "value", label: "Value", multiline: true}],
        result: ({key}) => `${key} has the new value.`,
    };
}

/** The field for a value. A text area turns line ends into LF, so CRLF is restored, and a mix is edited as bytes. */
function editor({value, valueBase64, shown}) {
    const field = {name: "value", label: "Value", value: shown ? value : "", multiline: true, optional: shown};
    const withCrlf = (text) => text.replace(/\r\n?|\n/g, "\r\n");
    if (!valueBase64 && !value.includes("\r")) {
        return {fields: [field]};
    }
    if (!valueBase64 && withCrlf(value) === value) {
        return {fields: [field], send: (path, body) => operate(path, {...body, value: withCrlf(body.value)})};
    }
    const bytes = valueBase64 ?? btoa(Array.from(new TextEncoder().encode(value), (byte) => String.fromCharCode(byte)).join(""));
    return {fields: [{...field, name: "valueBase64", label: "Value in Base64", value: bytes}]};
}

function operations(map, entry) {
    const {key, shown} = entry;
    if (key.includes(NOT_TEXT)) {
        return [];
    }
    const path = pathOf("maps", {name: map});
    return [{
        label: "Edit",
        confirm: "Save",
        title: `Edit ${key}`,
        text: `The new value replaces the current one${shown ? "" : ", which is not shown,"} on all nodes, and keeps its expiry. Write an object as JSON.`,
        path,
        body: {key, keepExpiry: true},
        ...editor(entry),
        result: () => "It has the new value.",
    }, {
        label: "Remove",
        title: `Remove ${key}`,
        text: `The key and its value are removed from ${map} on all nodes.`,
        path,
        body: {key, remove: true},
        destructive: true,
        result: () => "The map no longer has it.",
    }];
}

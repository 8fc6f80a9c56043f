// A table whose rows are updated in place, with search, pages, and details below the row that the address names.

import {addressWith, parameter} from "./address.js";
import {element, focusableWhileItScrolls, render} from "./dom.js";
import {toolbar} from "./operation.js";
import {PAGE_SIZE, Pager} from "./pager.js";
import {BLANK} from "./text.js";

/**
 * - `columns`: [{title, value: (item, answers) => text or node, kind}]. The first is the header of the row. `kind` is
 *   "number", "code", "cut" for a text of which one line is shown, "below" for an error, which gets the whole width
 *   below the other cells, "actions", or missing.
 * - `hasToolbar`: whether a toolbar beside it says why its "actions" are missing. Otherwise the table does.
 * - `key`: item => what identifies its row.
 * - `pager`: the options of a {@link Pager}, if the list can be long; `text`: item => what is searched, by default the
 *   key.
 * - `opens`: the parameter of the address that names the open row, if rows have details.
 * - `details`: key => {element, update: (item, answers) => …, reads: () => [paths]}; see {@link detailsOf}.
 */
export class Table {

    #options;
    #pager;
    #head;
    #body = element("tbody", {role: "rowgroup"});
    #missing = element("p", {class: "remark"});
    #noButtons = element("div", {class: "toolbar"});
    #rows = new Map();
    #open = null;

    constructor(options) {
        const {caption, columns, pager} = options;
        this.#options = options;
        this.#pager = pager && new Pager(pager);
        const title = (column) => element("th", {scope: "col", role: "columnheader", class: column.kind ?? null},
            element("span", {class: column.kind === "actions" ? "unseen" : null}, column.title));
        this.#head = element("thead", {role: "rowgroup", hidden: ""}, element("tr", {role: "row"}, ...columns.map(title)));
        const table = element("table", {role: "table"}, element("caption", {}, caption), this.#head, this.#body);
        if (columns.some(({kind}) => kind === "below")) {
            table.className = "two-lines";
            table.style.setProperty("--columns", columns.length - 1);
        }
        const region = element("div", {class: "scroll"}, table);
        focusableWhileItScrolls(region, caption);
        this.element = element("div", {class: "list"}, this.#pager?.element ?? "", this.#missing, region, this.#noButtons);
        this.#show([], {}, "Loading…");
    }

    /** The paths that the details of the open row read. */
    reads() {
        return this.#open?.details.reads?.() ?? [];
    }

    /** The search and the page that the address asks for, as parameters of the endpoint. */
    query() {
        return this.#pager.query();
    }

    /** Shows a whole list, which is searched and divided into pages here. */
    update(items, answers) {
        if (!this.#pager) {
            this.#show(items, answers, this.#options.empty);
            return;
        }
        const {key, text = key} = this.#options;
        const search = (this.query().search ?? "").toLowerCase();
        const matches = items.filter((item) => text(item).toLowerCase().includes(search));
        const opened = this.#openKey();
        const query = this.#pager.query(Math.floor(Math.max(0, matches.findIndex((item) => key(item) === opened)) / PAGE_SIZE) + 1);
        this.updatePage(matches.slice(query.offset, query.offset + PAGE_SIZE), matches.length, answers, query);
    }

    /** Shows one page of a list in which that many items match the query. */
    updatePage(items, matching, answers, query = this.query()) {
        this.#pager.update(query, matching);
        this.#show(items, answers, query.search || query.state ? "Nothing matches." : this.#options.empty);
        const opened = this.#openKey();
        render(this.#missing, ...(opened === null || this.#open ? [] : [
            `“${opened}” is not among these. `,
            query.search === opened ? "" : element("a", {href: this.#pager.addressOfSearch(opened)}, "Search for it"),
        ]));
    }

    #openKey() {
        return this.#options.opens ? parameter(this.#options.opens) : null;
    }

    /** If the element with the focus is gone afterwards, the focus goes to the panel. */
    #show(items, answers, empty) {
        const {columns, key, hasToolbar} = this.#options;
        const focused = document.activeElement;
        const hadFocus = this.#body.contains(focused);
        const opened = this.#openKey();
        const openItem = items.find((item) => key(item) === opened);
        if (!openItem) {
            this.#open = null;
        } else if (this.#open?.key !== opened) {
            this.#open = this.#opened(opened);
        }
        this.#rows = new Map(items.map((item) => [key(item), this.#row(item, item === openItem, answers)]));
        const rows = [...this.#rows].flatMap(([name, row]) => (name === this.#open?.key ? [row, this.#open.row] : [row]));
        this.#head.hidden = rows.length === 0;
        this.#arrange(rows.length > 0 ? rows
            : [element("tr", {role: "row"}, element("td", {role: "cell", class: "none", colspan: columns.length}, empty))]);
        this.#open?.details.update(openItem, answers);
        const explains = !hasToolbar && rows.length > 0 && columns.some(({kind}) => kind === "actions");
        render(this.#noButtons, ...(explains ? toolbar(answers) : []));
        if (hadFocus && !focused.isConnected) {
            this.element.closest(".panel").focus({preventScroll: true});
        }
    }

    #opened(key) {
        const details = this.#options.details(key);
        const cell = element("td", {role: "cell", colspan: this.#options.columns.length}, details.element);
        return {key, details, row: element("tr", {role: "row", class: "details"}, cell)};
    }

    /** Never moves the row with the focus. */
    #arrange(rows) {
        const focused = [...this.#body.children].find((row) => row.contains(document.activeElement));
        [...this.#body.children].filter((row) => !rows.includes(row)).forEach((row) => row.remove());
        rows.forEach((row, i) => {
            while (row === focused && this.#body.children[i] !== row) {
                this.#body.children[i].remove();
            }
            if (this.#body.children[i] !== row) {
                this.#body.insertBefore(row, this.#body.children[i] ?? null);
            }
        });
    }

    #row(item, isOpen, answers) {
        const {columns, key, opens} = this.#options;
        const row = this.#rows.get(key(item)) ?? element("tr", {role: "row", onclick: opens ? toggle : null});
        row.className = isOpen ? "opens open" : opens ? "opens" : "";
        render(row, ...columns.map(({title, value: valueOf, kind = ""}, i) => {
            const value = valueOf(item, answers);
            const attributes = {class: value === BLANK ? `${kind} blank` : kind, "data-title": title};
            // Longer than this, a name may be cut.
            const line = typeof value === "string" ? element("span", {class: "line", title: value.length > 24 ? value : null}, value) : value;
            if (i > 0) {
                return element("td", {role: "cell", ...attributes}, line);
            }
            return element("th", {scope: "row", role: "rowheader", ...attributes},
                opens ? element("a", {href: addressWith({[opens]: isOpen ? null : key(item)}), "aria-expanded": isOpen}, line) : line);
        }));
        return row;
    }
}

/** A click anywhere on a row follows its link, unless it hits a control or ends a selection of text. */
function toggle({target, currentTarget}) {
    if (!target.closest("a, button, summary") && getSelection().isCollapsed) {
        currentTarget.querySelector("th a").click();
    }
}

/** The `details` of a table whose rows need no further request. `parts` is (item, answers) => [nodes]. */
export function detailsOf(parts) {
    return () => {
        const content = element("div", {class: "stack"});
        return {element: content, update: (item, answers) => render(content, ...parts(item, answers))};
    };
}

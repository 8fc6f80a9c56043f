// The search field and the pages of a list. Their state is in the address: `<list>.search`, `<list>.state` and
// `<list>.page`.

import {addressWith, parameter, replaceParameters} from "./address.js";
import {element, render} from "./dom.js";
import {number} from "./format.js";
import {pathOf} from "./node.js";

export const PAGE_SIZE = 20;
const TYPING_MILLIS = 250;

/** The path of a section with the search of its list: the endpoint sends the first 1,000 rows that match. */
export function searched(section) {
    return pathOf(section, {search: parameter(`${section}.search`)});
}

export class Pager {

    #list;
    #search;
    #state = null;
    #pages = element("div", {class: "pages"});
    /** The search that the field and the address last agreed on. The field differs from it while the user types. */
    #agreed = "";
    #typing = null;

    /** `states` are the values of a filter beside the search field, if the list has one. */
    constructor({list, label, states}) {
        this.#list = list;
        this.#search = element("input", {type: "search", "aria-label": label, placeholder: label, spellcheck: "false"});
        this.#search.addEventListener("input", () => {
            clearTimeout(this.#typing);
            this.#typing = setTimeout(() => this.#submit(), TYPING_MILLIS);
        });
        this.element = element("div", {class: "pager", hidden: ""}, this.#search, this.#pages);
        if (states) {
            this.#state = element("select", {"aria-label": "State"},
                element("option", {value: ""}, "any state"), ...states.map((state) => element("option", {}, state)));
            this.#state.addEventListener("change", () => this.#submit());
            this.#search.after(this.#state);
        }
    }

    /** What the address asks for, as parameters of the endpoint. `page` applies if the address names none. */
    query(page = 1) {
        const named = Number(parameter(`${this.#list}.page`));
        return {
            search: parameter(`${this.#list}.search`),
            state: parameter(`${this.#list}.state`),
            offset: ((Number.isSafeInteger(named) && named > 0 ? named : page) - 1) * PAGE_SIZE,
            limit: PAGE_SIZE,
        };
    }

    /** The address at which the list is searched for a text. */
    addressOfSearch(text) {
        return addressWith({[`${this.#list}.search`]: text, [`${this.#list}.state`]: null, [`${this.#list}.page`]: null});
    }

    update({search, state, offset}, matching) {
        const page = offset / PAGE_SIZE + 1;
        const last = Math.max(1, Math.ceil(matching / PAGE_SIZE));
        if (page > last) {
            replaceParameters({[`${this.#list}.page`]: last});
        }
        if ((search ?? "") !== this.#agreed) {
            this.#agreed = search ?? "";
            this.#search.value = this.#agreed;
        }
        if (this.#state && this.#state.value !== (state ?? "")) {
            this.#state.value = state ?? "";
        }
        // Once shown it stays, because the user may be typing in it.
        this.element.hidden &&= last === 1 && !search && !state;
        const link = (text, label, to) => element("a", to === page
            ? {role: "link", tabindex: "-1", "aria-label": label, "aria-disabled": "true"}
            : {href: addressWith({[`${this.#list}.page`]: to}), "aria-label": label}, text);
        const range = `${number(offset + 1)}–${number(Math.min(matching, offset + PAGE_SIZE))} of ${number(matching)}`;
        render(this.#pages, ...(last === 1 ? [] : [
            element("span", {class: "range"}, range),
            link("«", "First page", 1),
            link("‹", "Previous page", Math.max(1, page - 1)),
            link("›", "Next page", Math.min(last, page + 1)),
            link("»", "Last page", last),
        ]));
    }

    #submit() {
        if (this.element.isConnected) {
            this.#agreed = this.#search.value;
            replaceParameters({
                [`${this.#list}.search`]: this.#agreed || null,
                [`${this.#list}.state`]: this.#state?.value || null,
                [`${this.#list}.page`]: null,
            });
        }
    }
}

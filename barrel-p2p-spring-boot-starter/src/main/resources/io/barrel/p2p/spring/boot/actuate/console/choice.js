// A choice of one entry of a section, about which a panel shows more.

import {element} from "./dom.js";

/** A list of names of which one is chosen, or none. `changed` gets the name, or null. */
export class Choice {

    #select = element("select", {});
    #changed;
    #names = "";

    constructor(label, changed) {
        this.element = element("label", {class: "choice", hidden: ""}, label, this.#select);
        this.#changed = changed;
        this.#select.addEventListener("change", () => changed(this.#select.value || null));
    }

    update(names) {
        const says = JSON.stringify(names);
        if (says === this.#names) {
            return;
        }
        this.#names = says;
        const chosen = this.#select.value;
        this.#select.replaceChildren(
            element("option", {value: ""}, "–"),
            ...names.map((name) => element("option", {value: name}, name)));
        this.#select.value = names.includes(chosen) ? chosen : "";
        this.element.hidden = names.length === 0;
        if (this.#select.value !== chosen) {
            this.#changed(null);
        }
    }
}

/** What to read about an entry. Any name may stand there, also one with slashes. */
export function entry(section, name) {
    return `${section}?name=${encodeURIComponent(name)}`;
}

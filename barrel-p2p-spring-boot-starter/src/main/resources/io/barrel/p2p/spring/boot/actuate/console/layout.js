// The panels of one view on the page.

import {parameter} from "./address.js";
import {element, setText} from "./dom.js";
import {Refused, SUMMARY} from "./node.js";

export class Layout {

    #panels = [];

    constructor(view) {
        this.view = view;
        const column = (panels) => element("div", {class: "column"}, ...[panels].flat().map((panel) => this.#open(panel)));
        this.element = element("div", {class: `view ${view.id}`},
            ...view.rows.map((row) => element("div", {class: "row"}, ...row.map(column))));
    }

    /** The paths that the panels read now. */
    reads() {
        return this.#panels.flatMap((panel) => panel.reads());
    }

    /** Updates the panels that use a path, or all of them, once they have the answers that they wait for. */
    update(answers, path = SUMMARY) {
        for (const panel of this.#panels) {
            const concerned = path === SUMMARY || path === "problems" || panel.reads().includes(path);
            if (concerned && [SUMMARY, ...panel.needs()].every((needed) => needed in answers)) {
                panel.update(answers);
            }
        }
    }

    showFailures(failures) {
        for (const {reads, error} of this.#panels) {
            const failure = reads().map((path) => failures.get(path)).find(Boolean);
            setText(error, failure instanceof Refused ? failure.message : failure ? "The node does not answer." : "");
        }
    }

    /** Scrolls to the row or panel that the address names, and gives it the focus. */
    revealTarget() {
        const panel = this.#panels.find(({section}) => section.id === parameter("panel"))?.section;
        const row = this.element.querySelector("tr.open");
        panel?.classList.add("target");
        (row ?? panel)?.scrollIntoView({block: "start"});
        (row?.querySelector("a") ?? panel)?.focus({preventScroll: true});
    }

    /** The frame of a panel: a landmark with a heading, a line for an error, and its content. */
    #open(panel) {
        const count = element("span", {class: "count"});
        const error = element("p", {class: "error"});
        const section = element("section", {id: panel.id, class: "panel", "aria-labelledby": `${panel.id}-title`, tabindex: "-1"},
            element("h2", {id: `${panel.id}-title`}, panel.title, " ", count), error);
        section.hidden = Boolean(panel.optional);
        const {content, update, details = () => []} = panel.build({
            count: (text) => setText(count, text),
            show: (visible) => section.toggleAttribute("hidden", !visible),
        });
        section.append(content);
        this.#panels.push({section, error, update, needs: panel.reads, reads: () => [...panel.reads(), ...details()]});
        return section;
    }
}

// What is wrong, the worst first, each with what to do and a link to its row.

import {element, render} from "./dom.js";
import {outOf} from "./format.js";
import {placeOf, titleOf, TONES} from "./problems.js";
import {message, prose} from "./text.js";

export const problems = {
    id: "problems",
    title: "Problems",
    reads: () => ["problems"],
    build(frame) {
        const content = element("div");
        return {
            content,
            update({problems: {problems: all, total}}) {
                frame.count(total === 0 ? "" : outOf(all, total));
                render(content, total === 0
                    ? element("p", {class: "note good"}, "This node sees no problem with members, jobs, reminders, leaders, shards or data.")
                    : element("ol", {class: "problems"}, ...all.map(item)));
            },
        };
    },
};

function item(problem) {
    const title = [element("span", {class: "kind"}, titleOf(problem)), " ", element("span", {class: "subject"}, problem.name ?? "this node")];
    return element("li", {class: TONES[problem.severity], "data-code": problem.code},
        element("a", {href: placeOf(problem)?.address ?? null}, element("span", {class: "unseen"}, `${problem.severity}: `), ...title),
        element("div", {}, element("div", {}, message(problem.cause)), element("p", {class: "action"}, prose(problem.action))));
}

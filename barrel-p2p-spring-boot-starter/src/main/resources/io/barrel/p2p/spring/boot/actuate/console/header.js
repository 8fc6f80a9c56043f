// The header: the node, whether it answers, and how many problems each view has. Its colour is that of the worst
// problem.

import {addressOf} from "./address.js";
import {element, render, setText} from "./dom.js";
import {plural} from "./format.js";
import {otherNodes, pathOf, Refused, SUMMARY} from "./node.js";
import {placeOf, TONES} from "./problems.js";
import {views} from "./views.js";

const choice = element("div", {id: "others", class: "others", hidden: ""});
document.querySelector("#header nav").before(choice);
let silentSince = null;

export function showHeader(current, {answers, failures}) {
    const failure = failures.get(SUMMARY);
    // The last list says nothing about a node that has stopped answering.
    const known = failure || failures.has("problems") ? undefined : answers.problems;
    const name = answers.summary ? answers.summary.node.id ?? "This node is stopped" : "This node";
    const health = document.getElementById("health");

    document.getElementById("header").className = failure ? "bad" : TONES[known?.severity] ?? "";
    document.title = `${known?.total ? `(${known.total}) ` : ""}${current.title} – ${name} – Barrel P2P console`;
    setText(document.getElementById("node"), name);
    setText(document.getElementById("status"), status(answers.summary, failure));
    health.hidden = !known;
    setText(health, known?.total ? plural(known.total, "problem", "problems") : "No problems");
    render(document.getElementById("views"), ...views.map((view) => tab(view, view === current, known?.problems ?? [])));
    showOtherNodes();
}

/** A link loads the page anew, so that nothing of this node remains on it. */
function showOtherNodes() {
    const links = otherNodes().flatMap((node) => [" ", element("a", {href: pathOf("", {onNode: node}) + location.hash}, node)]);
    choice.hidden = links.length === 0;
    render(choice, "This address also leads to:", ...links);
}

function status(summary, failure) {
    silentSince = failure ? silentSince ?? new Date() : null;
    if (document.hidden) {
        return "Paused";
    }
    if (failure) {
        return failure instanceof Refused ? failure.message : `No answer since ${silentSince.toLocaleTimeString()}`;
    }
    return summary ? "Live" : "Connecting…";
}

function tab(view, isCurrent, problems) {
    const own = problems.filter((problem) => placeOf(problem)?.view === view.id);
    const link = element("a", {href: addressOf(view.id), "aria-current": isCurrent ? "page" : null}, view.title);
    if (own.length > 0) {
        link.append(element("span", {class: `badge ${TONES[own[0].severity]}`},
            `${own.length}`, element("span", {class: "unseen"}, own.length === 1 ? " problem" : " problems")));
    }
    return element("li", {}, link);
}

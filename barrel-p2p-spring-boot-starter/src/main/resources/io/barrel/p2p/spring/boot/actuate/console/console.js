// Shows the view that the address names, and keeps it and the header up to date.

import {currentView} from "./address.js";
import {refreshAges} from "./format.js";
import {showHeader} from "./header.js";
import {Layout} from "./layout.js";
import {SUMMARY} from "./node.js";
import {afterOperation} from "./operation.js";
import {Poller} from "./poller.js";
import {views} from "./views.js";

const main = document.getElementById("panels");
const poller = new Poller(() => [SUMMARY, "problems", ...layout.reads()], onAnswer);
let layout = null;
/** Whether the row or panel that the address names has yet to be scrolled to. */
let arriving = false;

function onAddress() {
    const view = views.find(({id}) => id === currentView()) ?? views[0];
    if (view !== layout?.view) {
        layout = new Layout(view);
        main.replaceChildren(layout.element);
        scrollTo(0, 0);
        arriving = true;
    }
    poller.readNew();
    layout.update(poller.answers);
    poller.readNew();
    showState();
}

function onAnswer(path, changed) {
    if (changed) {
        layout.update(poller.answers, path);
    }
    refreshAges();
    showState();
}

function showState() {
    showHeader(layout.view, poller);
    layout.showFailures(poller.failures);
    if (arriving && poller.isComplete()) {
        arriving = false;
        layout.revealTarget();
    }
}

/** A hidden page sends no requests. */
function onVisibility() {
    if (document.hidden) {
        poller.stop();
    } else {
        poller.start();
    }
    showState();
}

document.getElementById("zone").textContent = `Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}.`;
document.getElementById("skip").addEventListener("click", (event) => {
    // Following the link would replace the address of the view.
    event.preventDefault();
    main.focus();
});
afterOperation(() => poller.readAll());
addEventListener("hashchange", onAddress);
document.addEventListener("visibilitychange", onVisibility);
onAddress();
onVisibility();

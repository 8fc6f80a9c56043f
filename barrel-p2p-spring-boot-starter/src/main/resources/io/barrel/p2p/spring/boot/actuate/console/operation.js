// Buttons for operations of the node, each with a question before it acts.

import {element, say} from "./dom.js";
import {operate} from "./node.js";

/** Whether this user may operate the node. Not inside a frame: another page could trick the user into pressing a button (clickjacking). */
export function mayOperate(summary) {
    return summary.access === "unrestricted" && window.top === window;
}

/** Whether an operation can be on that name: the endpoint takes none with a slash, and a URL leaves out dots that are alone. */
export function isOneSegment(name) {
    return !name.includes("/") && name !== "." && name !== "..";
}

/**
 * Buttons, and a line that says what became of the last operation. `done` is called after each that succeeded.
 *
 * An operation is {path, parameters: an object, if it takes any, title, text: its consequence, told: (answer of the node) => what to say}.
 */
export function operations(done) {
    const result = element("p", {class: "result", role: "status"});

    async function carryOut(operation) {
        if (!await confirmed(operation)) {
            return;
        }
        say(result, "Working…");
        try {
            const answer = await operate(operation.path, operation.parameters);
            say(result, `${operation.title}: done. ${operation.told(answer)}`);
            done();
        } catch (failure) {
            say(result, `${operation.title}: not done. ${failure.message}`);
        }
    }

    return {
        result,
        button(operation, label = operation.title) {
            const button = element("button",
                {type: "button", "data-operation": operation.path, "aria-label": `${operation.title}…`}, `${label}…`);
            button.addEventListener("click", () => carryOut(operation));
            return button;
        },
    };
}

/** Asks for confirmation. Resolves to true if the answer is yes. */
function confirmed(operation) {
    const cancel = element("button", {type: "button", autofocus: ""}, "Cancel");
    const confirm = element("button", {type: "button", class: "decisive"}, operation.title);
    const dialog = element("dialog", {"aria-labelledby": "question", "aria-describedby": "consequence"},
        element("h2", {id: "question"}, `${operation.title}?`),
        element("p", {id: "consequence"}, operation.text),
        element("div", {class: "buttons"}, cancel, confirm));
    document.body.append(dialog);
    return new Promise((resolve) => {
        cancel.addEventListener("click", () => dialog.close("no"));
        confirm.addEventListener("click", () => dialog.close("yes"));
        dialog.addEventListener("close", () => {
            dialog.remove();
            resolve(dialog.returnValue === "yes");
        });
        dialog.showModal();
    });
}

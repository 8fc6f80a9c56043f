// Buttons for operations of the node. Each asks before it acts, and reports the result.

import {element, setText} from "./dom.js";
import {operate, Refused} from "./node.js";
import {BLANK, prose} from "./text.js";

const SERVER_ERROR = 500;

let listener = () => {};

/** Sets what is called after each operation. */
export function afterOperation(callback) {
    listener = callback;
}

/**
 * Buttons for operations, if this user may operate the node. Not inside a frame: another page could trick the user into
 * pressing one.
 *
 * An operation is {title, text: its consequence, path, result: (answer of the node) => text}. It may have a `label` for
 * its button and `confirm` for that of the dialog, a `body`, `fields` [{name, label, value, multiline, optional}] that
 * add to the body, and be `destructive`. Its `send`, if any, is called in place of {@link operate}.
 */
export function actions(answers, ...operations) {
    if (obstacle(answers) || operations.length === 0) {
        return BLANK;
    }
    const button = (operation) => element("button",
        {type: "button", "aria-label": `${operation.title}…`, onclick: ({target}) => ask(operation, target)}, `${operation.label ?? operation.title}…`);
    return element("span", {class: "buttons"}, ...operations.map(button));
}

/** As {@link actions}, but a user who may not operate the node is told why. */
export function toolbar(answers, ...operations) {
    const why = obstacle(answers);
    return [why ? element("p", {class: "remark"}, prose(why)) : actions(answers, ...operations)].filter((part) => part !== BLANK);
}

/** Why this user gets no buttons; null if the user does. */
function obstacle({summary}) {
    if (summary.access !== "unrestricted") {
        return "There are no buttons, because the endpoint is read-only for you. Operations need management.endpoint.p2p.access=unrestricted,"
            + " and a role of management.endpoint.p2p.roles if that is set.";
    }
    return window.top === window ? null : "There are no buttons inside a frame. Open this page in a tab of its own.";
}

/** The dialog stays open until the operation has succeeded, so that an error does not cost the user's input. */
function ask(operation, button) {
    const panel = button.closest(".panel");
    const inputs = (operation.fields ?? []).map(input);
    const error = element("p", {class: "error", role: "alert"});
    const close = element("button", {type: "button", autofocus: inputs.length === 0 ? "" : null, onclick: () => dialog.close()}, "Close");
    const confirm = element("button", {class: operation.destructive ? "decisive destructive" : "decisive"},
        operation.confirm ?? operation.label ?? operation.title);
    const form = element("form", {class: "stack"},
        element("h2", {id: "question"}, prose(inputs.length === 0 ? `${operation.title}?` : operation.title)),
        element("p", {id: "consequence"}, operation.text),
        ...inputs.map(({label}) => label), error, element("div", {class: "buttons"}, close, confirm));
    const dialog = element("dialog", {"aria-labelledby": "question", "aria-describedby": "consequence"}, form);

    form.addEventListener("submit", async (event) => {
        event.preventDefault();
        if (confirm.ariaDisabled === "true") {
            return;
        }
        confirm.ariaDisabled = "true";
        setText(error, "");
        const {text, done} = await execute(operation, Object.fromEntries(inputs.map(({control}) => [control.name, control.value])));
        confirm.ariaDisabled = "false";
        if (dialog.open && !done) {
            setText(error, text);
        } else {
            dialog.close();
            report(text, done);
        }
        listener();
    });
    dialog.addEventListener("close", () => {
        dialog.remove();
        if (!button.isConnected) {
            panel.focus({preventScroll: true});
        }
    });
    document.getElementById("result").replaceChildren();
    document.body.append(dialog);
    dialog.showModal();
}

function input({name, label, value = "", multiline, optional}) {
    const control = element(multiline ? "textarea" : "input", {name, required: optional ? null : "", spellcheck: "false", autocomplete: "off"});
    control.value = value;
    return {control, label: element("label", {}, label, control)};
}

async function execute({title, path, body, result, send = operate}, entered) {
    try {
        const answer = await send(path, {...body, ...entered});
        return {done: true, text: `${title}: done. ${result(answer)}`};
    } catch (failure) {
        if (failure instanceof Refused && (failure.status ?? SERVER_ERROR) < SERVER_ERROR) {
            return {done: false, text: `${title}: not done. ${failure.message}`};
        }
        const reason = failure instanceof Refused ? failure.message : "The outcome is unknown, because the node did not answer.";
        return {done: false, text: `${title}: not confirmed. ${reason} Check whether it took effect before you repeat it.`};
    }
}

function report(text, done) {
    const result = document.getElementById("result");
    result.replaceChildren(element("div", {class: done ? "toast good" : "toast bad"},
        prose(text), element("button", {type: "button", "aria-label": "Dismiss", onclick: () => result.replaceChildren()}, "×")));
}

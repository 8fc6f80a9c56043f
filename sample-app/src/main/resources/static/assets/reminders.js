// Sets reminders, and shows and cancels those that wait.

import {byId, element, setText} from "./dom.js";
import {explain, send} from "./node.js";

/** The next one first. Those that are shown already are kept, because a button in them may have the focus. */
export function showReminders(reminders) {
    const list = byId("waiting");
    const keys = reminders.map(({id, at}) => `${id} ${at}`);
    for (const item of [...list.children].filter(({dataset}) => !keys.includes(dataset.key))) {
        const focused = item.contains(document.activeElement);
        item.remove();
        if (focused) {
            byId("reminders-title").focus();
        }
    }
    reminders.forEach((reminder, i) => {
        if (list.children[i]?.dataset.key !== keys[i]) {
            list.insertBefore(waiting(reminder, keys[i]), list.children[i] ?? null);
        }
    });
    byId("reminders-none").hidden = reminders.length > 0;
    setText(byId("reminders-count"), `${reminders.length}`);
}

function waiting({id, at, text}, key) {
    const button = element("button", {type: "button", "aria-label": `Cancel: ${text}`}, "Cancel");
    button.addEventListener("click", ({detail: clicks}) => {
        // The second click of a double click may hit the next reminder, which has moved up.
        if (clicks <= 1 && button.ariaDisabled !== "true") {
            cancel(id, button);
        }
    });
    return element("li", {"data-key": key},
        element("time", {datetime: at}, new Date(at).toLocaleString()),
        button,
        element("span", {class: "text", dir: "auto"}, text));
}

let setting = false;

async function remind(submitted) {
    submitted.preventDefault();
    const input = byId("about");
    const text = input.value;
    const time = chosen();
    if (text.trim() === "") {
        refuse("Write something first.", input);
    } else if (time === null) {
        refuse("Choose a date and a time that has not passed.", byId("at"));
    } else if (!setting) {
        setting = true;
        input.focus();
        try {
            await send("POST", "api/reminders", {text, ...time});
            input.value = input.value === text ? "" : input.value;
            answer("The reminder is set.");
        } catch (failure) {
            answer(explain("set", failure), true, failure.inputIsWrong === true ? input : null);
        } finally {
            setting = false;
        }
    }
}

/** When the reminder is to come, as the node expects it; null if that is no time to come. */
function chosen() {
    const delay = byId("in").value;
    if (delay !== "") {
        return {in: delay};
    }
    const at = new Date(byId("at").value);
    return at > new Date() ? {at: at.toISOString()} : null;
}

async function cancel(id, button) {
    button.ariaDisabled = "true";
    try {
        const was = await send("DELETE", `api/reminders/${encodeURIComponent(id)}`);
        answer(was === "RUNNING" || was === "NOT_FOUND" ? "Too late: the reminder has come, or was cancelled before." : "The reminder is cancelled.");
    } catch (failure) {
        button.ariaDisabled = "false";
        answer(explain("cancelled", failure), true);
    }
}

function refuse(text, field) {
    answer(text, true, field);
    field.focus();
}

function answer(text, isProblem = false, wrong = null) {
    const status = byId("remind-status");
    status.textContent = text;
    status.className = isProblem ? "problem" : "";
    [byId("about"), byId("at")].forEach((field) => field.setAttribute("aria-invalid", `${field === wrong}`));
}

function showTime() {
    byId("at").hidden = byId("in").value !== "";
}

byId("remind").addEventListener("submit", remind);
byId("in").addEventListener("change", showTime);
showTime();

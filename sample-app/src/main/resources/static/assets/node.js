// Calls the node, follows its stream of events, and shows whether it answers.

import {byId, setText} from "./dom.js";

const RETRY_MILLIS = 2000;
/** Longer than the node itself waits for another node. */
const PATIENCE_MILLIS = 10_000;
export const BAD_REQUEST = 400;

/** The node answered with an error. The message is the reason that it gave. */
export class Refused extends Error {
    constructor(message, status) {
        super(message);
        this.inputIsWrong = status === BAD_REQUEST;
    }
}

/** Sends a request and returns the JSON of the response; null if it is empty. */
export async function request(path, patienceMillis = PATIENCE_MILLIS, options = {}) {
    let response;
    let text;
    try {
        response = await fetch(path, {
            ...options,
            headers: {Accept: "application/json", ...options.headers},
            signal: AbortSignal.timeout(patienceMillis),
        });
        text = await response.text();
    } catch {
        throw new Error("the node does not answer");
    }
    if (!response.ok) {
        throw new Refused(reason(text) ?? `HTTP ${response.status}`, response.status);
    }
    return text === "" ? null : JSON.parse(text);
}

/** The node did not answer a change, which it may have made or may still make. */
class Unconfirmed extends Error {}

/** Sends a change, with a value as JSON. */
export async function send(method, path, value) {
    try {
        return await request(path, PATIENCE_MILLIS, {
            method,
            headers: {"Content-Type": "application/json"},
            body: JSON.stringify(value),
        });
    } catch (failure) {
        throw failure instanceof Refused ? failure : new Unconfirmed(failure.message);
    }
}

/** What to say about a change that has failed. `done` says what it was to do, such as "posted". */
export function explain(done, failure) {
    return failure instanceof Unconfirmed
        ? `The outcome is unknown: ${failure.message}. Check whether it was ${done} before you try again.`
        : `Not ${done}: ${failure.message}.`;
}

function reason(text) {
    try {
        return JSON.parse(text).detail;
    } catch {
        return undefined;
    }
}

let stream = null;
let silentSince = null;

/** Follows the node's events. A browser does not reconnect if the node refused the stream, so this is done here. */
export function follow(onEvent, onChange) {
    stream = new EventSource("api/events");
    stream.onopen = onChange;
    stream.onmessage = (message) => onEvent(JSON.parse(message.data));
    stream.addEventListener("changed", onChange);
    stream.onerror = () => {
        if (stream.readyState === EventSource.CLOSED) {
            setTimeout(() => follow(onEvent, onChange), RETRY_MILLIS);
        } else {
            silent("No answer");
        }
    };
}

/** Called when the node has sent the board. The page is live if the stream of events is open, too. */
export function heard(periodMillis) {
    if (stream.readyState === EventSource.OPEN) {
        silentSince = null;
        show("Live", "live");
    } else if (stream.readyState === EventSource.CLOSED) {
        silentSince = null;
        show(`Updates every ${periodMillis / 1000} s`, "");
    }
}

/** Called when the node did not answer, or answered with an error. */
export function silent(what) {
    silentSince ??= new Date();
    show(`${what} since ${silentSince.toLocaleTimeString()}`, "silent");
}

function show(text, kind) {
    const status = byId("status");
    setText(status, text);
    status.className = `status ${kind}`;
}

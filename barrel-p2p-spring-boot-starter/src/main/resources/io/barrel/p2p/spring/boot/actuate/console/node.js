// Calls the node: all requests go to the endpoint that served this file.

const PATIENCE_MILLIS = 10_000;
const UNAUTHORIZED = 401;
/** With the second header, Spring Security does not make the browser ask for a password. */
const HEADERS = {Accept: "application/json", "X-Requested-With": "XMLHttpRequest"};
const endpoint = new URL("..", import.meta.url).pathname.replace(/\/$/, "");

/** Stands for the endpoint's own path, which answers with the summary. */
export const SUMMARY = "summary";

/** The node answered with an error. The message is the reason that the node gave. */
export class Refused extends Error {

    constructor(reason, status) {
        super(reason);
        this.status = status;
    }
}

/** The path of a section with parameters; those that are null are left out. Any name can be a parameter, also one with slashes. */
export function pathOf(section, parameters) {
    const query = Object.entries(parameters).filter(([, value]) => value !== null)
        .map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join("&");
    return query ? `${section}?${query}` : section;
}

/** The JSON at a path. */
export async function read(path) {
    return json(await fetch(path === SUMMARY ? endpoint : `${endpoint}/${path}`, {
        headers: HEADERS,
        cache: "no-store",
        signal: AbortSignal.timeout(PATIENCE_MILLIS),
    }));
}

/** Carries out an operation. Without parameters, the request has no body. */
export async function operate(path, parameters) {
    const headers = {...HEADERS};
    const token = xsrfToken();
    if (token) {
        headers["X-XSRF-TOKEN"] = token;
    }
    const body = Object.keys(parameters).length > 0 ? JSON.stringify(parameters) : null;
    if (body) {
        headers["Content-Type"] = "application/json";
    }
    return json(await fetch(`${endpoint}/${path}`, {method: "POST", headers, body}));
}

async function json(response) {
    let body = null;
    try {
        body = await response.json();
    } catch {
        body = null;
    }
    if (response.ok && body !== null) {
        return body;
    }
    if (typeof body?.reason === "string") {
        throw new Refused(body.reason, response.status);
    }
    if (response.ok || response.status === UNAUTHORIZED) {
        // Some applications answer with their login page.
        throw new Refused("You have to sign in again: reload this page.", UNAUTHORIZED);
    }
    throw new Refused(`HTTP ${response.status}`, response.status);
}

/** The token that Spring Security expects in a header, if the application uses CSRF protection with a cookie. */
function xsrfToken() {
    const cookie = document.cookie.split("; ").find((pair) => pair.startsWith("XSRF-TOKEN="));
    return cookie ? decodeURIComponent(cookie.slice("XSRF-TOKEN=".length)) : null;
}

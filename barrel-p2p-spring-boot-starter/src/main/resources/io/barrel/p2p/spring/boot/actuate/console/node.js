// Calls the node: all requests go to the endpoint that served this file.

const PATIENCE_MILLIS = 10_000;
const UNAUTHORIZED = 401;
/** With the second header, Spring Security does not make the browser ask for a password. */
const HEADERS = {Accept: "application/json", "X-Requested-With": "XMLHttpRequest"};
const endpoint = new URL("..", import.meta.url).pathname.replace(/\/$/, "");

/** The node answered with an error. The message is the reason that the node gave. */
export class Refused extends Error {}

/** The JSON of a section; of the summary if the name is empty. */
export async function read(section) {
    return json(await fetch(section ? `${endpoint}/${section}` : endpoint, {
        headers: HEADERS,
        cache: "no-store",
        signal: AbortSignal.timeout(PATIENCE_MILLIS),
    }));
}

/** Carries out an operation, with the parameters that it takes, if any. */
export async function operate(path, parameters) {
    const headers = {...HEADERS};
    const token = xsrfToken();
    if (token) {
        headers["X-XSRF-TOKEN"] = token;
    }
    if (parameters) {
        headers["Content-Type"] = "application/json";
    }
    return json(await fetch(`${endpoint}/${path}`, {method: "POST", headers, body: parameters && JSON.stringify(parameters)}));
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
        throw new Refused(body.reason);
    }
    if (response.ok || response.status === UNAUTHORIZED) {
        // Some applications answer with their login page.
        throw new Refused("You have to sign in again: reload this page.");
    }
    throw new Refused(`HTTP ${response.status}`);
}

/** The token that Spring Security expects in a header, if the application uses CSRF protection with a cookie. */
function xsrfToken() {
    const cookie = document.cookie.split("; ").find((pair) => pair.startsWith("XSRF-TOKEN="));
    return cookie ? decodeURIComponent(cookie.slice("XSRF-TOKEN=".length)) : null;
}

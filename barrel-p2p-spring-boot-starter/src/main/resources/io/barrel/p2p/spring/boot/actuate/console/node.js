// Calls one node. A load balancer may hand a request to any node, so each request names the one that the page shows,
// and is repeated while others refuse it.
//
// During a rolling update, a page may load its modules from nodes of two releases. It then starts only if both have
// the same modules with the same exports.

const TIMEOUT_MILLIS = 10_000;
/** With this many attempts for each node, a balancer that chooses at random fails one request in 20,000 at most. */
const ATTEMPTS_PER_NODE = 10;
const MAX_NODES = 50;
const MAX_PAUSE_MILLIS = 50;
const MAX_DETAIL = 500;
const OK = 200;
const NO_CONTENT = 204;
const BAD_REQUEST = 400;
const UNAUTHORIZED = 401;
const FORBIDDEN = 403;
const MISDIRECTED = 421;
const ANY = "*";
const JSON_LINES = "application/x-ndjson";
const SESSIONS = "Behind a load balancer, sessions must be shared or sticky.";
/** With the second header, Spring Security does not make the browser ask for a password. */
const HEADERS = {Accept: "application/json", "X-Requested-With": "XMLHttpRequest"};
const endpoint = new URL("..", import.meta.url).pathname.replace(/\/$/, "");

const ROTATION = keys("keyFile", "fingerprint");

/**
 * For each request, what tells a successful answer of the node from that of a proxy, a login page or a filter. A `*`
 * stands for the parameter `name`. Only documented keys count: proxies drop headers, and a node may be older.
 */
export const ANSWERS = {
    "GET summary": keys("node", "access"),
    "GET auth": keys("trustMode", "identity"),
    "GET caches": keys("caches", "total"),
    "GET connections": keys("connections", "total"),
    "GET events": keys("events", "total"),
    "GET gossip": keys("eager", "lazy"),
    "GET keyLocks": keys("locks", "total"),
    "GET leaders": keys("leaders", "total"),
    "GET maps": keys("maps", "total"),
    "GET maps/*": keys("map", "total"),
    "GET members": keys("members", "total"),
    "GET overlay": keys("nodes", "total"),
    "GET paths": keys("paths", "total"),
    "GET problems": keys("severity", "total"),
    "GET reminders": keys("topics", "total"),
    "GET reminders/*": keys("topic", "total"),
    "GET schedules": keys("schedules", "total"),
    "GET schedules/*": keys("job", "recurrence"),
    "GET services": keys("services", "total"),
    "GET shards": keys("shards", "total"),
    "GET shards/*": keys("group", "partitions"),
    "GET store": keys("files", "total"),
    "GET streams": keys("streams", "total"),
    "GET trust": keys("pins", "total"),
    "GET views": keys("active", "passive"),
    "POST caches/*": keys("cache"),
    "POST leaders/*": keys("election"),
    "POST maps/*": keys("map", "change"),
    "POST reminders/*": keys("topic", "change"),
    "POST rotate/certificate": ROTATION,
    "POST rotate/identity": ROTATION,
    "POST rotate/rollback-certificate": ROTATION,
    "POST rotate/rollback-identity": ROTATION,
    "POST schedules/*": keys("job", "change"),
    "POST store/backup": keys("file", "path", "bytes"),
    "POST store/export": ({type}) => type.startsWith(JSON_LINES),
    "DELETE schedules/*": ({status}) => status === NO_CONTENT,
};

/** The node that the page shows: the one in its address, or else the first that answers. */
let target = new URLSearchParams(location.search).get("onNode") || ANY;
let firstSummary = null;
/** Whether the summary fails to reach that node. Meanwhile nothing else is read. */
let unreached = false;
/** The other nodes that have answered, the latest last. */
const others = new Set();

/** Stands for the endpoint's own path, which answers with the summary. */
export const SUMMARY = "summary";

/** An answer other than success. It has a status only if it is an error of the node. */
export class Refused extends Error {

    constructor(reason, status) {
        super(reason);
        this.status = status;
    }
}

/** Another node answered, and did nothing. */
class Misdirected extends Error {

    constructor(node) {
        super(node ?? "a node that is read-only");
        this.node = node;
    }
}

/** The other nodes that answer at the address of this page. */
export function otherNodes() {
    return [...others].sort();
}

/** The path of a section with parameters, except null ones. Any name can be a parameter, also one with slashes. */
export function pathOf(section, parameters) {
    const query = Object.entries(parameters).filter(([, value]) => value !== null)
        .map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join("&");
    return query ? `${section}?${query}` : section;
}

/** The JSON at a path. */
export async function read(path) {
    if (target === ANY) {
        firstSummary ??= readSummary().finally(() => firstSummary = null);
        const summary = await firstSummary;
        return path === SUMMARY ? summary : read(path);
    }
    if (path === SUMMARY) {
        return readSummary();
    }
    if (unreached) {
        throw new Refused(`Not up to date: ${target} was not reached.`, MISDIRECTED);
    }
    return repeated(() => get(path));
}

async function readSummary() {
    try {
        return await repeated(async () => {
            const summary = await get(SUMMARY);
            target = summary.onNode;
            unreached = false;
            return summary;
        });
    } catch (failure) {
        unreached = failure.status === MISDIRECTED;
        throw failure;
    }
}

async function get(path) {
    return (await send(path, {method: "GET", headers: HEADERS, cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MILLIS)})).json();
}

/** Carries out an operation, and returns its JSON. */
export async function operate(path, parameters) {
    return (await post(path, JSON.stringify(parameters))).json();
}

/** Sends a text or a file, and returns the successful response. */
export function post(path, body, type = "application/json") {
    return write("POST", path, body, {"Content-Type": type});
}

/** Deletes an entry. */
export function remove(path) {
    return write("DELETE", path, null, {});
}

/** Follows no redirect. The browser would send the operation again, or send a read, whose answer may look the same. */
function write(method, path, body, headers) {
    return repeated(() => send(path, {method, body, redirect: "manual", headers: {...HEADERS, ...headers, ...xsrfHeader()}}));
}

/** Repeats only what another node has refused. After any other failure, the request may have taken effect. */
async function repeated(request) {
    const answered = new Set();
    for (let attempt = 0; attempt < ATTEMPTS_PER_NODE * Math.min(answered.size + 2, MAX_NODES); attempt++) {
        try {
            return await request();
        } catch (failure) {
            if (!(failure instanceof Misdirected)) {
                throw failure;
            }
            answered.add(failure.message);
            remember(failure.node);
        }
        // At random, or concurrent requests could stay in step with the balancer's turns.
        await new Promise((resume) => setTimeout(resume, Math.random() * Math.min(5 * attempt, MAX_PAUSE_MILLIS)));
    }
    const who = answered.size === 1 ? [...answered][0] : `${answered.size} other nodes`;
    throw new Refused(`${target} was not reached: only ${who} answered. It is gone or not ready,`
        + " or the load balancer is sticky. Open its own address, or choose another node.", MISDIRECTED);
}

function remember(node) {
    if (node) {
        others.delete(node);
        others.add(node);
        [...others].slice(0, -MAX_NODES).forEach((oldest) => others.delete(oldest));
    }
}

/** Sends one request, and returns the response only if it is a successful answer of the node. */
async function send(path, options) {
    const isAnswer = expectation(options.method, path);
    const url = path === SUMMARY ? endpoint : `${endpoint}/${path}`;
    const response = await fetch(`${url}${url.includes("?") ? "&" : "?"}onNode=${encodeURIComponent(target)}`, options);
    const reply = await replyOf(response);
    if (response.ok && isAnswer(reply)) {
        return response;
    }
    if (!isErrorOfNode(reply)) {
        throw new Refused(`The outcome is unknown, because the answer is not the node's. ${describe(reply)}${hint(reply)}`);
    }
    if (reply.status === MISDIRECTED && reply.json.error === "wrong_node") {
        throw new Misdirected(reply.json.node);
    }
    throw new Refused(`${reply.json.reason}${hint(reply)}`, reply.status);
}

function expectation(method, path) {
    const [section, query] = path.split("?");
    const request = `${method} ${section}${new URLSearchParams(query).has("name") ? "/*" : ""}`;
    if (!(request in ANSWERS)) {
        throw new Error(`ANSWERS lacks ${request}`);
    }
    return ANSWERS[request];
}

/** Expects a JSON object with these keys, in any spelling: Actuator may use the naming strategy of the application. */
function keys(...expected) {
    const letters = (key) => key.replace(/[-_.]/g, "").toLowerCase();
    return ({json}) => {
        const found = Object.keys(json ?? {}).filter((key) => json[key] !== null).map(letters);
        return expected.every((key) => found.includes(letters(key)));
    };
}

function isErrorOfNode({status, json}) {
    return status >= BAD_REQUEST && typeof json?.error === "string" && /^[a-z_]+$/.test(json.error) && typeof json.reason === "string";
}

/** What a response is judged by. Its body stays unread. */
async function replyOf(response) {
    const type = response.headers.get("Content-Type") ?? "";
    // An export may be large, and a page is of no use in a message.
    const text = type.startsWith(JSON_LINES) || type.startsWith("text/html") ? "" : await response.clone().text();
    const redirected = response.redirected || response.type === "opaqueredirect";
    return {status: response.status, redirected, type, text, json: parsed(text)};
}

/** Null if the text is not JSON. */
function parsed(text) {
    try {
        return JSON.parse(text);
    } catch {
        return null;
    }
}

function describe({status, redirected, text, json}) {
    if (redirected) {
        return "The request was redirected.";
    }
    const detail = [json?.detail, json?.message, text].find((one) => typeof one === "string" && one.trim());
    return `HTTP ${status}${detail ? `: ${detail.trim().slice(0, MAX_DETAIL).replace(/\.$/, "")}` : ""}.`;
}

function hint({status, redirected, type}) {
    // Some applications answer with their login page.
    if (status === UNAUTHORIZED || redirected || (status === OK && type.startsWith("text/html"))) {
        return ` You may have to sign in again: reload this page. ${SESSIONS}`;
    }
    return status === FORBIDDEN && others.size > 0 ? ` ${SESSIONS}` : "";
}

/** The token that Spring Security expects in a header, if the application uses CSRF protection with a cookie. */
function xsrfHeader() {
    const cookie = document.cookie.split("; ").find((pair) => pair.startsWith("XSRF-TOKEN="));
    return cookie ? {"X-XSRF-TOKEN": decodeURIComponent(cookie.slice("XSRF-TOKEN=".length))} : {};
}

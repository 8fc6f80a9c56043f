// Shows the node's data on the page, and sends its requests.

import {announce, byId, clock, code, element, fillTable, focusableWhileItScrolls, mark, millis, setText} from "./dom.js";
import {explain, follow, heard, Refused, request, send, silent} from "./node.js";
import {showPicture, uploadPicture} from "./pictures.js";
import {showReminders} from "./reminders.js";

const MOST_EVENTS = 200;
const LOOK_MILLIS = 2000;
const LOOK_PATIENCE_MILLIS = 5000;
const SETTLE_MILLIS = 50;

const STATUS = {alive: "good", suspect: "warn", dead: "bad"};
const OUTCOME = {open: "warn", refuted: "good", confirmed: "bad"};
const GOOD_EVENTS = new Set(["peer_up", "member_up", "node_joined", "service_registered"]);
const BAD_EVENTS =
    new Set(["member_suspected", "member_down", "authentication_failed", "node_revoked", "service_down"]);

const lastSaid = new Map();
let shown = 0;
let loaded = false;
let run = null;
let ownNode = null;

/** Updates a part of the page only if its data has changed, so that text a user reads or selects stays in place. */
function update(part, value, show) {
    const said = JSON.stringify(value);
    if (lastSaid.get(part) !== said) {
        lastSaid.set(part, said);
        show(value);
    }
}

function showNode(node) {
    ownNode = node;
    const facts = node === null
        ? [["State", mark("stopped")]]
        : [
            ["State", mark(node.state, node.state === "joined" ? "good" : "idle")],
            ["Address", element("span", {}, code(node.address), " UDP")],
            ["Started", clock(node.startedAt)],
            ["Fingerprint", code(node.fingerprint)],
            ["Incarnation", code(node.incarnation)],
            ["Version", node.version],
            ["Data", code(node.dataDir)],
        ];
    byId("node").replaceChildren(...facts.map(([term, fact]) =>
        element("div", {}, element("dt", {}, term), element("dd", {}, fact))));
    setText(byId("name"), node === null ? "This node is stopped" : node.id);
    document.title = node === null ? "Barrel P2P board" : `${node.id} – Barrel P2P board`;
}

/** The name of a member, with a link to its page if that is known and not this one. */
function pageOf({node, status, address, httpPort}) {
    const port = Number(httpPort);
    const known = Number.isInteger(port) && port >= 1 && port <= 65_535;
    if (ownNode === null || node === ownNode.id || status !== "alive" || !known) {
        return node;
    }
    // For a node on the same host, with the host name of this page's own address.
    const host = hostOf(address) === hostOf(ownNode.address) ? location.hostname : hostOf(address);
    return element("a", {href: `http://${host}:${port}/`}, node);
}

function hostOf(address) {
    return address.slice(0, address.lastIndexOf(":"));
}

/** Who leads and who runs the job, with the process to kill. */
function showRoles({leader, runner, paused}) {
    const roles = {Leader: whoIs(leader), Job: paused ? [mark("paused"), " until an operator resumes it"] : whoIs(runner)};
    byId("roles").replaceChildren(...Object.entries(roles).map(([role, who]) =>
        element("div", {}, element("dt", {}, role), element("dd", {}, ...who))));
}

function whoIs(member) {
    if (member === null) {
        return ["nobody at the moment"];
    }
    const process = member.process === null ? "" : `, process ${member.process}`;
    return [pageOf(member), process, ...(member.status === "alive" ? [] : [" ", mark(member.status, STATUS[member.status])])];
}

/** Newest first. A report that is shown already stays as it is. */
function showReports(reports) {
    const list = byId("reports");
    const last = list.firstElementChild?.dataset.due ?? "";
    for (const report of reports.filter(({due}) => due > last).reverse()) {
        list.prepend(element("li", {"data-due": report.due},
            clock(report.due),
            element("span", {class: "type"}, `${report.alive} ${report.alive === 1 ? "node" : "nodes"} alive`),
            element("span", {class: "text"}, report.from)));
    }
    while (list.children.length > reports.length) {
        list.lastElementChild.remove();
    }
    byId("reports-none").hidden = reports.length > 0;
}

function showMembers({members, total, suspicions, leader}) {
    const alive = members.filter((member) => member.status === "alive").length;
    setText(byId("members-count"), members.length < total ? `${members.length} of ${total}` : `${alive} alive of ${total}`);
    fillTable("member-table", members, (member) => [
        member.node === leader ? element("span", {}, pageOf(member), " ", mark("leader", "good")) : pageOf(member),
        mark(member.status, STATUS[member.status]),
        clock(member.since),
        code(member.address),
        member.accuser ?? "–",
        member.reason ?? "–",
    ]);
    fillTable("suspicion-table", suspicions, (suspicion) => [
        suspicion.node,
        mark(suspicion.outcome, OUTCOME[suspicion.outcome]),
        suspicion.accuser,
        suspicion.reason,
        clock(suspicion.since),
        suspicion.ended === null ? "–" : clock(suspicion.ended),
    ]);
}

function showPeers({active, passive}) {
    fillTable("active-table", active, (peer) =>
        [peer.node, code(peer.address), clock(peer.since), millis(peer.rttMillis)]);
    fillTable("passive-table", passive, (peer) =>
        [peer.node, code(peer.address), clock(peer.lastSeen), `${peer.failures}`]);
}

function showConnections(links) {
    setText(byId("connections-count"), `${links.length}`);
    fillTable("connection-table", links, (link) => [
        link.peer,
        code(link.remoteAddress),
        link.dialled ? "this node" : "peer",
        link.active ? "overlay" : "on demand",
        link.assurance,
        clock(link.since),
    ]);
}

/** Newest first. Messages that are shown already are kept, because a screen reader would read all of them again. */
function showMessages(messages) {
    const list = byId("posts");
    const keys = messages.map((message) => `${message.at} ${message.from} ${message.text}`);
    const last = list.firstElementChild ? keys.lastIndexOf(list.firstElementChild.dataset.key) : -1;
    if (last < 0) {
        list.replaceChildren();
    }
    for (let i = last + 1; i < messages.length; i++) {
        const {from, at, text, picture} = messages[i];
        list.prepend(element("li", {"data-key": keys[i]},
            element("span", {class: "from"}, from),
            clock(at),
            element("span", {class: "text", dir: "auto"}, text),
            ...(picture === null ? [] : [showPicture(picture)])));
    }
    while (list.children.length > messages.length) {
        list.lastElementChild.remove();
    }
    byId("messages-none").hidden = messages.length > 0;
    setText(byId("messages-count"), `${messages.length}`);
}

function showSale(on) {
    byId("sale").checked = on;
    setText(byId("sale-sign"), on ? "Sale: 20 % off" : "");
}

/** A restarted node counts its events from 1 again. */
function showRun(node) {
    const now = node === null ? run : `${node.id} ${node.incarnation}`;
    if (now !== run) {
        run = now;
        shown = 0;
        byId("happened").replaceChildren();
    }
}

function addEvent(event) {
    if (event.sequence <= shown) {
        return;
    }
    shown = event.sequence;
    const list = byId("happened");
    list.prepend(element("li", {class: kind(event)},
        clock(event.at),
        element("span", {class: "type"}, event.type.replaceAll("_", " ")),
        element("span", {class: "text"}, event.reason ? `${event.text}: ${event.reason}` : event.text)));
    while (list.children.length > MOST_EVENTS) {
        list.lastElementChild.remove();
    }
    byId("events-none").hidden = true;
    setText(byId("events-count"), `${list.children.length}`);
}

function kind(event) {
    if (event.reason === "nodedown" || (BAD_EVENTS.has(event.type) && event.reason !== "left")) {
        return "bad";
    }
    return GOOD_EVENTS.has(event.type) ? "good" : "";
}

function show(board) {
    update("node", board.node, showNode);
    const member = (name) => board.members.members.find(({node}) => node === name) ?? null;
    update("roles", {leader: member(board.leader), runner: member(board.reports[0]?.from), paused: board.jobPaused}, showRoles);
    update("reports", board.reports, showReports);
    update("members", {...board.members, leader: board.leader}, showMembers);
    update("messages", board.messages, showMessages);
    update("reminders", board.reminders, showReminders);
    update("sale", board.sale, showSale);
    update("peers", board.peers, showPeers);
    update("connections", board.connections, showConnections);
    showRun(board.node);
    board.events.forEach(addEvent);
    if (!loaded) {
        announce(byId("messages-log"));
        announce(byId("events-log"));
        loaded = true;
    }
}

let waiting = null;
let looking = false;
let lookAgain = false;

/** Requests the board soon: one request at a time, and only one for several changes at once. */
function lookSoon() {
    waiting ??= setTimeout(look, SETTLE_MILLIS);
}

async function look() {
    waiting = null;
    if (looking) {
        lookAgain = true;
        return;
    }
    looking = true;
    lookAgain = false;
    let board = null;
    try {
        board = await request("api/board", LOOK_PATIENCE_MILLIS);
    } catch (failure) {
        silent(failure instanceof Refused ? failure.message : "No answer");
    } finally {
        looking = false;
    }
    if (board !== null) {
        show(board);
        heard(LOOK_MILLIS);
    }
    if (lookAgain) {
        lookSoon();
    }
}

let posting = false;

async function post(submitted) {
    submitted.preventDefault();
    const input = byId("text");
    const text = input.value;
    input.focus();
    if (text.trim() === "") {
        answerPost("Write something first.", input);
    } else if (!posting) {
        posting = true;
        const field = byId("picture");
        const file = field.files[0];
        let sent = field;
        try {
            const picture = file === undefined ? null : await uploadPicture(file);
            sent = input;
            await send("POST", "api/messages", {text, picture});
            input.value = input.value === text ? "" : input.value;
            if (field.files[0] === file) {
                field.value = "";
            }
            answerPost("");
        } catch (failure) {
            answerPost(explain("posted", failure), failure.inputIsWrong === true ? sent : null);
        } finally {
            posting = false;
        }
    }
}

function answerPost(text, wrong = null) {
    byId("post-status").textContent = text;
    [byId("text"), byId("picture")].forEach((field) => field.setAttribute("aria-invalid", `${field === wrong}`));
}

let asking = false;

async function ask() {
    if (asking) {
        return;
    }
    asking = true;
    const answer = byId("answer");
    try {
        const price = await request("api/price");
        answer.replaceChildren(
            element("span", {class: "cents"}, (price.cents / 100).toFixed(2)), ` from ${price.node}`);
    } catch (failure) {
        answer.replaceChildren(`No price: ${failure.message}.`);
    } finally {
        asking = false;
    }
}

async function switchSale() {
    let problem = "";
    try {
        await send("PUT", "api/features/sale", byId("sale").checked);
    } catch (failure) {
        problem = explain("switched", failure);
        // The switch then shows again what the node says.
        lastSaid.delete("sale");
        lookSoon();
    }
    setText(byId("sale-status"), problem);
}

document.querySelectorAll(".scroll").forEach((region) => focusableWhileItScrolls(region, region.dataset.name));
byId("post").addEventListener("submit", post);
byId("ask").addEventListener("click", ask);
byId("sale").addEventListener("change", switchSale);
follow((event) => {
    // If events were missed in between, the next request gets all of them.
    if (loaded && event.sequence === shown + 1) {
        addEvent(event);
    }
    lookSoon();
}, lookSoon);
setInterval(lookSoon, LOOK_MILLIS);
lookSoon();

// Handshakes that succeeded and failed, and the settings of authentication.

import {element, render} from "./dom.js";
import {millis} from "./format.js";
import {Table} from "./table.js";
import {facts, names} from "./text.js";

export const authentication = {
    id: "authentication",
    title: "Authentication",
    reads: () => ["auth"],
    build(frame) {
        const attempts = new Table({
            caption: "Handshakes since the start",
            empty: "None.",
            key: (attempt) => attempt.who,
            columns: [
                {title: "Dialled by", value: (attempt) => attempt.who},
                {title: "Succeeded", value: (attempt) => `${attempt.ok}`, kind: "number"},
                {title: "Failed", value: (attempt) => `${attempt.fail}`, kind: "number"},
            ],
        });
        const failures = new Table({
            caption: "Failures by reason",
            empty: "No handshake failed.",
            key: (failure) => failure.reason,
            columns: [
                {title: "Reason", value: (failure) => failure.reason},
                {title: "Share", value: (failure) => bar(failure.count / failure.all)},
                {title: "Handshakes", value: (failure) => `${failure.count}`, kind: "number"},
            ],
        });
        const settings = element("div");
        return {
            content: element("div", {class: "stack"}, settings, attempts.element, failures.element),
            update({auth}) {
                const reasons = Object.entries(auth.failures).sort((a, b) => b[1] - a[1]);
                const all = reasons.reduce((sum, [, count]) => sum + count, 0);
                frame.count(all === 0 ? "no failures" : `${all} failed`);
                const {p50, p95, max} = auth.handshakeMillis;
                render(settings, facts([
                    ["Peers authenticate with", auth.enabled ? "an Ed25519 identity" : "the cookie only"],
                    ["Without a pin", auth.trustMode === "strict" ? "refused (strict)" : "pinned on first use (tofu)"],
                    ["New keys signed by the old", auth.keySuccession === "accept" ? "accepted" : "rejected"],
                    ["Pinned keys", `${auth.trustedPeers}`],
                    ["Handshake", names([`${millis(p50)} median`, `${millis(p95)} 95%`, `${millis(max)} longest`])],
                ]));
                attempts.update([
                    {who: "peers", ...auth.attempts.incoming},
                    {who: "this node", ...auth.attempts.outgoing},
                ]);
                failures.update(reasons.map(([reason, count]) => ({reason, count, all})));
            },
        };
    },
};

function bar(share) {
    return element("progress", {class: "bar", value: share, "aria-hidden": "true"});
}

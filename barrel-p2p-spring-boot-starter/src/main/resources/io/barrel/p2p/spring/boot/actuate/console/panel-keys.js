// This node's keys and their age, with buttons to rotate them if the endpoint allows it.

import {age, day, element, facts, fingerprint} from "./dom.js";
import {mayOperate} from "./operation.js";
import {rotations} from "./rotation.js";

export const keys = {
    id: "keys",
    title: "Keys",
    size: "half",
    reads: () => ["auth"],
    build(frame) {
        const shown = element("div", {class: "stack"});
        const operations = rotations(frame.look);
        return {
            content: element("div", {class: "stack"}, shown, operations.element),
            update({summary, auth}) {
                const {identity, certificate} = auth;
                shown.replaceChildren(
                    element("h3", {}, "Identity"),
                    facts([
                        ["Fingerprint", fingerprint(identity.fingerprint)],
                        ["Public key", element("code", {class: "wrap"}, identity.publicKey)],
                        ["Age", age(identity.createdAt)],
                    ]),
                    element("h3", {}, "Certificate"),
                    facts([
                        ["Fingerprint", fingerprint(certificate.fingerprint)],
                        // This is earlier than the time of its creation, because clocks differ.
                        ["Valid from", day(certificate.notBefore)],
                        ["Valid until", element("span", {}, day(certificate.notAfter), ", ", left(certificate))],
                    ]));
                operations.allow(mayOperate(summary));
            },
        };
    },
};

function left(certificate) {
    const over = Date.parse(certificate.notAfter) < Date.now();
    return element("span", {}, age(certificate.notAfter), over ? " ago" : " left");
}

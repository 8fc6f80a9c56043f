// Rotation and rollback of keys.

import {element} from "./dom.js";
import {operations} from "./operation.js";

const OPERATIONS = [
    {
        path: "rotate/identity",
        title: "Rotate identity",
        text: "This node gets a new Ed25519 identity, signed by the present one, and uses it from the next handshake on. Peers that accept"
            + " key succession pin it by themselves; others refuse this node until an operator pins the new key.",
    },
    {
        path: "rotate/certificate",
        title: "Rotate certificate",
        text: "This node gets a new TLS certificate, which is used at once. Open links are replaced one after the other;"
            + " nothing is lost.",
    },
    {
        path: "rotate/rollback-identity",
        title: "Roll back identity",
        text: "This node goes back to the identity that was replaced last. Peers that have pinned the present one may refuse it until an"
            + " operator pins the old key again.",
    },
    {
        path: "rotate/rollback-certificate",
        title: "Roll back certificate",
        text: "This node goes back to the TLS certificate that was replaced last.",
    },
];

/** Buttons that are shown while the operations are allowed. `done` is called after a successful operation. */
export function rotations(done) {
    const {result, button} = operations(done);
    const buttons = element("div", {class: "buttons"});
    const whole = element("div", {class: "stack", hidden: ""}, buttons, result);
    let allowed = false;
    return {
        element: whole,
        allow(now) {
            if (now !== allowed) {
                allowed = now;
                whole.hidden = !now;
                buttons.replaceChildren(...(now ? OPERATIONS.map((operation) => button({...operation, told})) : []));
            }
        },
    };
}

function told({fingerprint, backupDir}) {
    return `The fingerprint is ${fingerprint}, the old pair is in ${backupDir}.`;
}

// The locks by key and the buckets of rate limits on this node, and who owns their keys.

import {element, render} from "./dom.js";
import {bytes, millis, number, outOf} from "./format.js";
import {Table} from "./table.js";
import {BLANK, facts} from "./text.js";

export const keyLocks = {
    id: "key-locks",
    title: "Locks",
    optional: true,
    reads: () => [],
    build(frame) {
        const table = new Table({
            caption: "Locks that this node holds or awaits, oldest first",
            empty: "None to show.",
            key: (lock) => `${lock.key} ${lock.token ?? lock.position}`,
            columns: [
                {title: "Key", value: (lock) => lock.key},
                {title: "State", value: (lock) => lock.state},
                {title: "Age", value: (lock) => millis(lock.ageMillis), kind: "number"},
                {title: "Fencing token", value: (lock) => lock.token ?? BLANK, kind: "number"},
            ],
        });
        const numbers = element("div");
        let isUsed = false;
        return {
            content: element("div", {class: "stack"}, table.element, numbers),
            details: () => (isUsed ? ["keyLocks"] : []),
            update(answers) {
                isUsed = Boolean(answers.summary.keyLocks);
                frame.show(isUsed);
                if (isUsed && answers.keyLocks) {
                    const {locks, total, held, keysShown} = answers.keyLocks;
                    frame.count(outOf(locks, total));
                    table.update(locks.map((lock, position) => ({...lock, position})));
                    render(numbers, facts([
                        ["Held", number(held)],
                        ["Waiting", number(total - held)],
                        ...(keysShown ? [] : [["Keys", "shown only with unrestricted access, or with barrel.p2p.map.show-values"]]),
                        ...seatFacts(answers.summary.keyLocks),
                    ]));
                }
            },
        };
    },
};

export const rateLimits = {
    id: "rate-limits",
    title: "Rate limits",
    optional: true,
    reads: () => [],
    build(frame) {
        const numbers = element("div");
        return {
            content: numbers,
            update({summary: {rateLimits: status}}) {
                frame.show(Boolean(status));
                if (status) {
                    render(numbers, facts([
                        ["Buckets on this node", number(status.buckets)],
                        ["Memory", `${bytes(status.bytes)} of ${bytes(status.maxBytes)}`],
                        ...seatFacts(status.seats),
                    ]));
                }
            },
        };
    },
};

function seatFacts({owners, unowned}) {
    return [
        ["Seats by owner", Object.entries(owners).map(([node, seats]) => `${node}: ${seats}`).join(", ") || BLANK],
        ["Seats without an owner", number(unowned)],
    ];
}

// Reads paths of the endpoint periodically, and keeps the last answer to each for as long as it is wanted.

import {read} from "./node.js";

const PERIOD_MILLIS = 2000;

export class Poller {

    /** The last answer, by path. */
    answers = {};
    /** Why the last request failed, by path. */
    failures = new Map();

    #wanted;
    #listener;
    #pending = new Set();
    #timer = null;

    /** `wanted` returns the paths to read. After each request, `listener` gets its path and if its answer changed. */
    constructor(wanted, listener) {
        this.#wanted = wanted;
        this.#listener = listener;
    }

    start() {
        this.stop();
        this.#timer = setInterval(() => this.readAll(), PERIOD_MILLIS);
        this.readAll();
    }

    stop() {
        clearInterval(this.#timer);
        this.#timer = null;
    }

    readAll() {
        this.#wanted().forEach((path) => this.#read(path));
    }

    /** Reads the paths that have become wanted, and forgets those that no longer are. */
    readNew() {
        const wanted = this.#wanted();
        for (const path of [...Object.keys(this.answers), ...this.failures.keys()].filter((known) => !wanted.includes(known))) {
            delete this.answers[path];
            this.failures.delete(path);
        }
        wanted.filter((path) => !this.#isKnown(path)).forEach((path) => this.#read(path));
    }

    /** Whether each path that is wanted was answered or has failed. */
    isComplete() {
        return this.#wanted().every((path) => this.#isKnown(path));
    }

    #isKnown(path) {
        return path in this.answers || this.failures.has(path);
    }

    async #read(path) {
        if (this.#timer === null || this.#pending.has(path)) {
            return;
        }
        this.#pending.add(path);
        const before = JSON.stringify(this.answers[path]);
        try {
            this.answers[path] = await read(path);
            this.failures.delete(path);
        } catch (failure) {
            this.failures.set(path, failure);
        }
        this.#pending.delete(path);
        this.#listener(path, JSON.stringify(this.answers[path]) !== before);
        this.readNew();
    }
}

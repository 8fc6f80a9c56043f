// Formats numbers and times.

import {element, setText} from "./dom.js";
import {BLANK} from "./text.js";

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const YEAR = 365 * DAY;
const TIME_OF_DAY = {hour: "2-digit", minute: "2-digit", second: "2-digit"};

export function number(value) {
    return value?.toLocaleString("en") ?? BLANK;
}

export function plural(count, one, many) {
    return `${number(count)} ${count === 1 ? one : many}`;
}

/** How many there are, and how many of them are shown if not all. */
export function outOf(shown, total) {
    return shown.length < total ? `${number(shown.length)} of ${number(total)}` : number(total);
}

export function millis(value) {
    if (value === undefined || value === null) {
        return BLANK;
    }
    return `${value < 10 ? value.toFixed(2) : value.toFixed(1)} ms`;
}

export function duration(value) {
    if (value < SECOND) {
        return `${value} ms`;
    }
    const seconds = Math.round(value / SECOND);
    return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

export function bytes(count) {
    let value = count;
    for (const unit of ["B", "kB", "MB", "GB"]) {
        if (value < 1000) {
            return `${unit === "B" ? value : value.toFixed(1)} ${unit}`;
        }
        value /= 1000;
    }
    return `${value.toFixed(1)} TB`;
}

/** The time of day, with the day unless that is today. */
export function clock(instant) {
    return new Date(instant).toDateString() === new Date().toDateString() ? time(instant, TIME_OF_DAY) : moment(instant);
}

/** A day and a time, with the year unless it is this one. */
export function moment(instant) {
    if (!instant) {
        return BLANK;
    }
    const year = new Date(instant).getFullYear() === new Date().getFullYear() ? undefined : "numeric";
    return time(instant, {year, month: "short", day: "numeric", ...TIME_OF_DAY});
}

export function day(instant) {
    return time(instant, {year: "numeric", month: "short", day: "numeric"});
}

function time(instant, parts) {
    return element("time", {datetime: instant, title: instant}, new Date(instant).toLocaleString(undefined, parts));
}

/** The time since or until an instant; kept up to date by {@link refreshAges}. */
export function age(instant) {
    return element("time", {datetime: instant, class: "age", title: new Date(instant).toLocaleString()}, distance(instant));
}

/** Updates every age on the page. */
export function refreshAges() {
    for (const shown of document.querySelectorAll("time.age")) {
        setText(shown, distance(shown.dateTime));
    }
}

function distance(instant) {
    const apart = Math.abs(Date.now() - Date.parse(instant));
    if (apart < MINUTE) {
        return `${Math.floor(apart / SECOND)} s`;
    }
    if (apart < HOUR) {
        return `${Math.floor(apart / MINUTE)} min`;
    }
    if (apart < DAY) {
        return `${Math.floor(apart / HOUR)} h ${Math.floor((apart % HOUR) / MINUTE)} min`;
    }
    return apart < 2 * YEAR ? plural(Math.floor(apart / DAY), "day", "days") : `${Math.floor(apart / YEAR)} years`;
}

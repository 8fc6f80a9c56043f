// Sets names, messages and facts. A name breaks inside only if it is wider than a whole line.

import {element} from "./dom.js";

/** What an empty cell shows. */
export const BLANK = "–";

const LONGEST_MESSAGE = 220;
const MAX_NAMES = 4;

/** A sentence whose names and addresses do not break at a hyphen or a slash. */
export function prose(text) {
    const word = (one) => (/\S[-/?]\S/.test(one) ? element("span", {class: "whole"}, one) : one);
    return element("span", {class: "prose"}, ...text.split(/(\s+)/).map(word));
}

/** A message. Of a long one, a click shows the rest. */
export function message(text) {
    if (text.length <= LONGEST_MESSAGE) {
        return prose(text);
    }
    const space = text.lastIndexOf(" ", LONGEST_MESSAGE - 20);
    const beginning = text.slice(0, space > LONGEST_MESSAGE / 2 ? space : LONGEST_MESSAGE - 20);
    return element("details", {class: "message"}, element("summary", {},
        prose(beginning), element("span", {class: "rest"}, prose(text.slice(beginning.length)))));
}

/** Names with commas between them. */
export function names(all) {
    const item = (name, i) => [element("span", {class: "whole"}, i < all.length - 1 ? `${name},` : name), i < all.length - 1 ? " " : ""];
    return all.length === 0 ? BLANK : element("span", {class: "prose"}, ...all.flatMap(item));
}

/** As {@link names}, but only the first few. */
export function someNames(all) {
    return names(all.length > MAX_NAMES ? [...all.slice(0, MAX_NAMES - 1), `${all.length - MAX_NAMES + 1} more`] : all);
}

/** A list of terms and their values. Terms without a value are left out. */
export function facts(terms) {
    const fact = ([term, value]) => element("div", {}, element("dt", {}, term), element("dd", {}, typeof value === "string" ? prose(value) : value));
    return element("dl", {class: "facts"}, ...terms.filter(([, value]) => value).map(fact));
}

/** A word with a coloured mark. */
export function mark(word, kind) {
    return element("span", {class: `mark ${kind}`}, word);
}

/** Several things beside each other. */
export function words(...parts) {
    return element("span", {class: "words"}, ...parts);
}

/** Keys with their values, one pair after the other. */
export function pairs(entries) {
    const pair = ([key, value]) => element("li", {}, element("span", {class: "soft"}, key), " ", value);
    return entries.length === 0 ? BLANK : element("ul", {class: "pairs"}, ...entries.map(pair));
}

/** A fingerprint in groups, which are easier to compare. */
export function fingerprint(hex) {
    return element("code", {class: "fingerprint"}, ...(hex.match(/.{1,8}/g) ?? []).map((group) => element("span", {}, group)));
}

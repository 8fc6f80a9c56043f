// Fits the labels into a drawing. They are measured, so they must be on the page.

import {shortened} from "./names.js";

const MIN_LETTERS = 7;
const MARGIN = 2;
/** How far a text may be moved up or down. */
const NUDGES = [0, -9, 9, -18, 18];

/** Shortens left- and right-aligned texts and moves centred ones until nothing is cut off. */
export function fit(texts, width) {
    for (const text of texts) {
        const x = Number(text.getAttribute("x"));
        const anchor = text.getAttribute("text-anchor");
        if (anchor === "middle") {
            const box = text.getBBox();
            const aside = Math.max(0, MARGIN - box.x) - Math.max(0, box.x + box.width + MARGIN - width);
            move(text, aside, 0);
        } else {
            const maxWidth = (anchor === "end" ? x : width - x) - MARGIN;
            const lines = text.children.length > 0 ? [...text.children] : [text];
            lines.forEach((line) => shorten([line], () => line.getComputedTextLength() <= maxWidth));
        }
    }
}

function move(text, aside, down) {
    text.dataset.aside = aside;
    text.setAttribute("transform", `translate(${aside.toFixed(1)} ${down})`);
}

/** Removes letters from lines until they fit. Returns whether they do. */
function shorten(lines, isEnough) {
    const whole = lines.map((line) => line.textContent);
    const longest = Math.max(...whole.map((text) => text.length));
    for (let letters = longest; letters >= MIN_LETTERS; letters--) {
        lines.forEach((line, i) => {
            line.textContent = shortened(whole[i], letters);
        });
        if (isEnough()) {
            return true;
        }
    }
    return false;
}

/**
 * Moves and shortens texts of several lines that overlap an earlier text or one of the given shapes. A text that still
 * overlaps is hidden, and only shown while the pointer is on its node.
 */
export function unclutter(texts, things) {
    // A dot does not fill the corners of its box.
    const taken = things.map((thing) => outline(thing, thing.r ? -0.3 * thing.r.baseVal.value : 0));
    for (const text of texts) {
        const isFree = () => {
            const own = outline(text);
            return taken.every((other) => areApart(own, other));
        };
        const isFreeNearby = () => NUDGES.some((down) => {
            move(text, Number(text.dataset.aside ?? 0), down);
            return isFree();
        });
        const free = isFree() || (text.children.length > 0 && shorten([...text.children], isFreeNearby));
        text.classList.toggle("crowded", !free);
        if (free) {
            taken.push(outline(text));
        }
    }
}

/** The corners of a shape's box with a margin, with its rotation applied. */
function outline(shape, margin = 0) {
    const box = shape.getBBox();
    const [x, y, width, height] = [box.x - margin, box.y - margin, box.width + 2 * margin, box.height + 2 * margin];
    const {a, b, c, d, e, f} = shape.getCTM();
    return [[x, y], [x + width, y], [x + width, y + height], [x, y + height]]
        .map(([px, py]) => [a * px + c * py + e, b * px + d * py + f]);
}

/** Whether two rectangles do not overlap: then a line parallel to a side of one of them separates them. */
function areApart(one, other) {
    return [one, other].some((corners) => [0, 1].some((side) => {
        const across = [corners[side + 1][0] - corners[side][0], corners[side + 1][1] - corners[side][1]];
        const reach = (shape) => shape.map(([x, y]) => x * across[0] + y * across[1]);
        const [ones, others] = [reach(one), reach(other)];
        return Math.max(...ones) <= Math.min(...others) || Math.max(...others) <= Math.min(...ones);
    }));
}

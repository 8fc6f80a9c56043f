// The problems of a row, at the top of its details.

import {element} from "./dom.js";
import {problemsOf, TONES} from "./problems.js";
import {message, prose} from "./text.js";

/** The cause of each problem of a row, or of a whole section, and what to do about it. */
export function advice(answers, section, name) {
    const note = ({severity, name: key, map, cause, action}) => element("div", {class: `note ${TONES[severity]}`},
        element("div", {}, message(map ? `${key}: ${cause}` : cause)), element("p", {class: "action"}, prose(action)));
    return element("div", {class: "advice"}, ...problemsOf(answers, section, name).map(note));
}

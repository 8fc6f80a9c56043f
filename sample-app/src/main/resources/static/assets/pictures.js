// Uploads the picture that goes with a message, and shows those of the messages.

import {element} from "./dom.js";
import {BAD_REQUEST, Refused, request} from "./node.js";

/** The largest picture a node takes. Checked here: a node closes the connection of a far larger one with no reason. */
const MOST_BYTES = 5_000_000;
const UPLOAD_PATIENCE_MILLIS = 60_000;

/** Uploads a file and returns the name by which it can be posted. */
export async function uploadPicture(file) {
    if (file.size > MOST_BYTES) {
        throw new Refused(`a picture has at most ${MOST_BYTES / 1_000_000} MB`, BAD_REQUEST);
    }
    const form = new FormData();
    form.append("picture", file);
    return request("api/pictures", UPLOAD_PATIENCE_MILLIS, {method: "PUT", body: form});
}

/** The picture of a message. A node keeps only the last ones. */
export function showPicture(id) {
    const picture = element("img", {class: "picture", src: `api/pictures/${id}`, alt: "Picture"});
    picture.addEventListener("error", () =>
        picture.replaceWith(element("span", {class: "picture soft"}, "This node does not have the picture.")));
    return picture;
}

// The address of the page, which holds what the user has opened: #/jobs?topic=orders&topic.search=42.
// A parameter such as `topic.search` belongs to `topic`, and is dropped when that changes.

/** The id of the view; empty if the address names none. */
export function currentView() {
    return parsed().view;
}

/** The value of a parameter, or null. */
export function parameter(name) {
    return parsed().parameters.get(name);
}

/** The address of a view. */
export function addressOf(view, parameters = {}) {
    const query = new URLSearchParams(parameters).toString();
    return query ? `#/${view}?${query}` : `#/${view}`;
}

/** The current address with some parameters changed; null removes one. */
export function addressWith(changes) {
    const {view, parameters} = parsed();
    parameters.delete("panel");
    for (const [name, value] of Object.entries(changes)) {
        [...parameters.keys()].filter((one) => one === name || one.startsWith(`${name}.`)).forEach((one) => parameters.delete(one));
        if (value !== null) {
            parameters.set(name, value);
        }
    }
    return addressOf(view, parameters);
}

/** Changes parameters without an entry in the browser's history. */
export function replaceParameters(changes) {
    location.replace(addressWith(changes));
}

function parsed() {
    const [, view = "", query = ""] = /^#\/([^?]*)\??(.*)$/.exec(location.hash) ?? [];
    return {view, parameters: new URLSearchParams(query)};
}

// Shortens names of nodes so that they still differ.

/** Keeps both ends: names differ at the end as often as at the beginning. */
export function shortened(text, most) {
    if (text.length <= most) {
        return text;
    }
    const head = Math.ceil((most - 1) / 2);
    return `${text.slice(0, head)}…${text.slice(text.length - (most - 1 - head))}`;
}

/** The host of each node, without the domain if all have the same. */
export function hosts(nodes) {
    const whole = nodes.map((node) => node.slice(node.indexOf("@") + 1));
    const domains = new Set(whole.map((host) => host.slice(host.indexOf(".") + 1)));
    const domain = `.${[...domains][0]}`;
    // An IP address has no domain, and its end differs between hosts.
    const common = domains.size === 1 && /\.[^.]*[a-z][^.]*$/i.test(domain) && whole.every((host) => host.endsWith(domain));
    return new Map(nodes.map((node, i) => [node, common ? whole[i].slice(0, -domain.length) : whole[i]]));
}

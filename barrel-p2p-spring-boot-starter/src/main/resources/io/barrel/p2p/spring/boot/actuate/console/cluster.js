// Combines what the members report.

/** The nodes and edges in a response of the section `overlay`. An edge that both ends report is listed once. */
export function together(overlay) {
    const edges = new Map();
    for (const {node, neighbours} of overlay.nodes) {
        for (const neighbour of neighbours) {
            const [from, to] = node < neighbour.node ? [node, neighbour.node] : [neighbour.node, node];
            const key = `${from} ${to}`;
            const known = edges.get(key);
            const eager = neighbour.eager || known?.kind === "eager";
            edges.set(key, {
                from,
                to,
                kind: eager ? "eager" : "lazy",
                mutual: known !== undefined,
                rttMillis: known?.rttMillis ?? neighbour.rttMillis,
            });
        }
    }
    const unanswered = new Map(overlay.unanswered.map(({node, reason}) => [node, reason]));
    const nodes = [...new Set([
        ...overlay.nodes.map(({node}) => node),
        ...unanswered.keys(),
        ...[...edges.values()].flatMap(({from, to}) => [from, to]),
    ])].sort();
    return {nodes, unanswered, edges: [...edges.values()]};
}

/** The console addresses of other members, by member. One on this node's host gets the host name of this page. */
export function consoles(self, members) {
    const own = self.address ? new URL(`http://${self.address}`).hostname : null;
    const links = new Map();
    for (const member of members.filter(({node, console}) => console && URL.canParse(console) && node !== self.id)) {
        const address = new URL(member.console);
        if (address.hostname === own) {
            address.hostname = location.hostname;
        }
        if (address.origin === location.origin && address.pathname === location.pathname) {
            address.searchParams.set("onNode", member.node);
        }
        links.set(member.node, address.href);
    }
    return links;
}

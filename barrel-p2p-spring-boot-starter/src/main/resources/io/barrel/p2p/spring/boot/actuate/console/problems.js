// What each problem that the node reports is called, and where the console shows its subject.

import {addressOf} from "./address.js";

export const TONES = {ok: "good", warning: "warn", error: "bad"};

const TITLES = {
    job_failing: "Job fails",
    job_overrunning: "Job runs too long",
    job_unattended: "Job without a node",
    job_conflict: "Job defined differently",
    reminders_failed: "Reminders failed",
    reminders_overdue: "Reminders overdue",
    reminders_unattended: "Reminders without a listener",
    payload_not_serializable: "Payload not serializable",
    election_without_leader: "No leader",
    leadership_listener_failed: "Leadership listener failed",
    partitions_without_owner: "Unowned partitions",
    member_suspected: "Member suspected",
    members_lost: "Members lost",
    store_failing: "Store fails",
    database_failing: "Database fails",
    database_key_missing: "Table has no key",
    database_routing: "Routed to a tenant",
    foreign_data: "Stored data belongs to another cookie",
    entries_set_aside: "Entries were set aside",
    database_diverged: "Database was restored or replaced",
    database_copied: "Database is a copy",
    database_unverified: "Database of a peer is unknown",
    database_shared: "Tables are shared",
    node_unreachable: "Node is unreachable",
    not_synchronized: "Not synchronized",
    tombstones_dropped: "Tombstones dropped",
    listener_blocked: "Listener blocks",
    evictions_local: "Evictions stay local",
    local_state: "Still local",
    scheduled_everywhere: "Runs on every instance",
    name_conflict: "Name conflict",
    codec_archived: "QUIC codec is archived",
    not_joined: "Not joined",
    node_stopped: "Node stopped",
    node_isolated: "Node isolated",
};

/** By section of the endpoint: the view, and either the parameter that opens a row or the panel. */
const PLACES = {
    schedules: {view: "jobs", row: "job"},
    reminders: {view: "jobs", row: "topic"},
    leaders: {view: "leaders", row: "election"},
    shards: {view: "leaders", row: "group"},
    scope: {view: "leaders", row: "conflict"},
    members: {view: "members", row: "member"},
    views: {view: "members", panel: "connections"},
    node: {view: "members", panel: "members"},
    store: {view: "data", panel: "replication"},
    sync: {view: "data", panel: "replication"},
    database: {view: "data", panel: "database"},
    maps: {view: "data", row: "map"},
    caches: {view: "data", row: "manager"},
};

const FILTERS = {
    reminders_failed: {"topic.state": "failed"},
    reminders_overdue: {"topic.state": "overdue"},
};

export function titleOf({code}) {
    return TITLES[code] ?? code.replaceAll("_", " ");
}

/** The view that shows the subject of a problem, and the address of its row; null if the console does not show it. */
export function placeOf(problem) {
    const {section, name} = rowOf(problem);
    const place = PLACES[section];
    if (!place) {
        return null;
    }
    const target = place.row ? {[place.row]: name, ...FILTERS[problem.code]} : {panel: place.panel};
    return {view: place.view, address: addressOf(place.view, target)};
}

/** The problems of one row, or of a whole section. */
export function problemsOf(answers, section, name) {
    return (answers.problems?.problems ?? []).filter((problem) => {
        const row = rowOf(problem);
        return row.section === section && (name === undefined || row.name === name);
    });
}

/** The problem of a live property belongs to its map. */
function rowOf({section, name, map}) {
    return map ? {section: "maps", name: map} : {section, name};
}

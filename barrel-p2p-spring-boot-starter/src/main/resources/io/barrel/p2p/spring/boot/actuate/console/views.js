// The views and their panels. A view has rows of columns; a column is a panel, or several above each other.
//
// A panel is {id, title, reads: () => [paths of the endpoint], build: (frame) => {content, update: (answers) => …,
// details}}; a new one needs its own module, a place here, and its requests in node.js. It is updated once it has
// the summary and all that it reads. `details` returns further paths, for which it does not wait. If it is optional,
// it is hidden until it calls frame.show(true).

import {authentication} from "./panel-authentication.js";
import {backups} from "./panel-backups.js";
import {caches} from "./panel-caches.js";
import {conflicts} from "./panel-conflicts.js";
import {connections} from "./panel-connections.js";
import {database} from "./panel-database.js";
import {events} from "./panel-events.js";
import {gossip} from "./panel-gossip.js";
import {jobs} from "./panel-jobs.js";
import {keyLocks, rateLimits} from "./panel-keyed.js";
import {keys} from "./panel-keys.js";
import {leaders} from "./panel-leaders.js";
import {maps} from "./panel-maps.js";
import {members} from "./panel-members.js";
import {node} from "./panel-node.js";
import {overlay} from "./panel-overlay.js";
import {problems} from "./panel-problems.js";
import {reminders} from "./panel-reminders.js";
import {replication} from "./panel-replication.js";
import {services} from "./panel-services.js";
import {shards} from "./panel-shards.js";
import {streams} from "./panel-streams.js";

export const views = [
    {id: "overview", title: "Overview", rows: [[[problems, overlay], [node, events]]]},
    {id: "members", title: "Members and links", rows: [[members], [connections], [services, gossip], [streams]]},
    {id: "jobs", title: "Jobs and reminders", rows: [[jobs], [reminders]]},
    {id: "leaders", title: "Leaders and shards", rows: [[leaders], [shards], [keyLocks], [rateLimits], [conflicts]]},
    {id: "data", title: "Data", rows: [[maps], [caches], [replication, backups], [database]]},
    {id: "security", title: "Security", rows: [[authentication, keys]]},
];

// The services that members offer.

import {age, moment} from "./format.js";
import {detailsOf, Table} from "./table.js";
import {facts, pairs} from "./text.js";

export const services = {
    id: "services",
    title: "Services",
    reads: () => ["services"],
    build(frame) {
        const table = new Table({
            caption: "Instances by service",
            empty: "No member offers a service.",
            key: (instance) => `${instance.service} ${instance.node}`,
            columns: [
                {title: "Service", value: (instance) => instance.service},
                {title: "Node", value: (instance) => instance.node},
                {title: "Since", value: (instance) => age(instance.since)},
                {title: "Metadata", value: (instance) => pairs(Object.entries(instance.metadata))},
            ],
            pager: {list: "services", label: "Search services"},
            opens: "service",
            details: detailsOf(({service, node, since, metadata}) =>
                [facts([["Service", service], ["Node", node], ["Since", moment(since)], ["Metadata", pairs(Object.entries(metadata))]])]),
        });
        return {
            content: table.element,
            update(answers) {
                frame.count(`${answers.services.total}`);
                table.update(answers.services.services.flatMap(({service, instances}) =>
                    instances.map((instance) => ({service, ...instance}))));
            },
        };
    },
};

// The maps of the application, without their entries.

import {outOf} from "./dom.js";
import {Table} from "./table.js";

export const maps = {
    id: "maps",
    title: "Maps",
    size: "half",
    reads: () => ["maps"],
    build(frame) {
        const table = new Table({
            caption: "Entries of each map",
            empty: "No map has an entry.",
            key: (map) => map.map,
            columns: [
                {title: "Map", of: (map) => map.map},
                {title: "Entries", of: (map) => `${map.entries}`, kind: "number"},
                {title: "Hidden", of: (map) => (map.hidden ? `${map.hidden}` : "–"), kind: "number"},
            ],
        });
        return {
            content: table.element,
            update(answers) {
                frame.count(outOf(answers.maps.maps, answers.maps.total));
                table.update(answers.maps.maps);
            },
        };
    },
};

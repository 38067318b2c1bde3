// The differences between two versions of a notebook, and how the open lesson takes them over.
//
// An edit is {id, part, before, after}: in the cell with this id, one of the PARTS has changed.
import { context } from "./lesson.js";

const inMetadata = key => ({
  read: cell => cell.metadata[key] ?? null,
  write: (model, value) => model.setMetadata(key, value ?? undefined),
});

const PARTS = {
  source: {
    read: cell => cell.source,
    write: (model, source) => model.sharedModel.setSource(source),
  },
  schedule: inMetadata("schedule"), // see schedules.js
  origin: inMetadata("origin"), // likewise
  unconfirmed: inMetadata("unconfirmed"), // likewise, but only from earlier releases
  answers: inMetadata("answers"), // see answers.js
  solved: inMetadata("solved"), // see progress.js
  outputs: {
    read: cell => cell.outputs ?? null,
    write: (model, outputs) => {
      model.outputs.fromJSON(outputs);
      model.trusted = true; // see canFollow
    },
  },
};

const isSame = (one, other) => JSON.stringify(one) == JSON.stringify(other);
const cellWith = id => [...context.model.cells].find(cell => cell.id == id);
const layoutOf = ({ cells, metadata }) => [metadata.lesson, cells.map(cell => [cell.id, cell.cell_type])];

export const isTyped = ({ part }) => part == "source" || part == "schedule";

export function editsBetween(older, newer) {
  const edits = [];
  for (const cell of newer.cells) {
    const former = older.cells.find(({ id }) => id == cell.id) ?? { source: "", metadata: {} };
    for (const [part, { read }] of Object.entries(PARTS)) {
      const edit = { id: cell.id, part, before: read(former), after: read(cell) };
      if (!isSame(edit.before, edit.after)) edits.push(edit);
    }
  }
  return edits;
}

// Whether edits can turn one version into the other. Outputs that came from a file must not get into a trusted cell.
export function canFollow(older, newer) {
  if (!isSame(layoutOf(older), layoutOf(newer))) return false;
  return newer.cells.every((cell, place) => cell.metadata.trusted || isSame(cell.outputs, older.cells[place].outputs));
}

// Whether the open lesson has changed the same part in another way.
export function clashes({ id, part, before, after }) {
  const cell = cellWith(id);
  if (!cell) return false;
  const now = PARTS[part].read(cell.toJSON());
  return !isSame(now, before) && !isSame(now, after);
}

export function applyEdit({ id, part, after }) {
  if (!cellWith(id)) context.model.sharedModel.addCell({ id, cell_type: "code" });
  const cell = cellWith(id);
  if (!isSame(PARTS[part].read(cell.toJSON()), after)) PARTS[part].write(cell, after);
}

// Runs schedules on the text of Automerge, for test_libraries.py.
// It reads {names, schedules} as JSON, and writes what all replicas show after each event of each schedule.
import { stdin, stdout } from "node:process";
import { json } from "node:stream/consumers";
import * as Automerge from "@automerge/automerge";

// Automerge orders concurrent inserts by the actor, as our text does by the replica's name.
const actorOf = name => new TextEncoder().encode(name).toHex();

function viewsIn(schedule, names) {
  const start = Automerge.from({ text: "" }, { actor: actorOf("start") });
  const documents = new Map(names.map(name => [name, Automerge.clone(start, { actor: actorOf(name) })]));

  function splice(name, ...edit) {
    const edited = Automerge.change(documents.get(name), draft => Automerge.splice(draft, ["text"], ...edit));
    documents.set(name, edited);
  }

  const events = {
    insert: (name, position, letter) => splice(name, position, 0, letter),
    delete: (name, position) => splice(name, position, 1),
    merge: (source, name) => documents.set(name, Automerge.merge(documents.get(name), documents.get(source))),
  };

  const views = [];
  for (const [kind, ...parts] of schedule) {
    events[kind](...parts);
    views.push(names.map(name => documents.get(name).text));
  }
  return views;
}

const given = await json(stdin);
stdout.write(JSON.stringify(given.schedules.map(schedule => viewsIn(schedule, given.names))));

"""Former import paths and names, which keep working for programs and lessons written for earlier releases.

`table` lists them, and `importer` serves them. The other files have the few that need more than a new name, among them
base classes with the former members of `Family`, `Trace` and `Playground`. Nothing else in the package imports from a
former path, so you can skip this folder unless you move or rename something.

These documented names have changed:

    old                                         new
    names= in hunt, seek, roam, shrink          replicas=
    most=, tell= in hunt                        max_events=, progress=
    names=, story= in Playground                replicas=, schedule=
    Playground.did, tell, other                 perform, replace_events, search_again
    Playground.told, people                     draft.read, draft.listed
    Trace.breaches, Family.breaches             violations
    Trace.look, mended, right_texts             record, repaired, judged_views
    the extra crdtviz[pinned]                   crdtviz[lessons]
    crdtviz.run                                 crdtviz.Trace
    the classes in crdtviz.types.or_set, …      crdtviz.models
    crdtviz.hunt, crdtviz.player, …             from crdtviz import …, or the places in `table`
"""

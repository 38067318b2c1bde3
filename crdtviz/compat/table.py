"""Every former module of the package, and where its names are now. Paths begin below `crdtviz`.

An entry is a module, which supplies all its public names, or `old_name=module.new_name`. Earlier entries win.
If a module in the left column still has a file, it gets these names in addition to its own.
"""

FORMER = {
    "adapters": "search.adapters",
    "aliases": "base.aliases",
    "base.words": "printed=compat.wrappers.printed",
    "browser": "base.browser",
    "calendar": "schedules.dates",
    "check": "homework.score",
    "checks": "base.errors",
    "cli": "answers=records.cases.answers cli.commands cli.options cli.entry",
    "clocks": "told=runs.clocks.sentence_with_clock runs.clocks schedules.clocks",
    "colours": "pictures.colours",
    "compat.wrappers": "RUN_CELL=base.aliases.RUN_CELL",
    "edits": "widgets.playground.edits runs.arrows",
    "exercises": "widgets.exercises",
    "figures": """
        folded=pictures.timeline_figure.wrapped pictures.figures pictures.graphs.export pictures.timeline_figure
        pictures.canvas one_schedule=pictures.arguments.one_schedule
    """,
    "fits": "widgets.playground.fits",
    "formats": "record=compat.wrappers.record schedules.formats schedules.tokens",
    "found": "search.found",
    "freezer": "base.copies",
    "graphs": "pictures.graphs",
    "graphs.captions": "pictures.graphs.captions",
    "graphs.drawing": "pictures.graphs.drawing",
    "graphs.export": "pictures.graphs.export",
    "graphs.layout": "pictures.graphs.layout",
    "graphs.model": "pictures.graphs.model",
    "graphs.painter": "pictures.graphs.painter",
    "graphs.shapes": "pictures.graphs.shapes",
    "graphs.sheet": "pictures.graphs.sheet",
    "graphs.svg": "pictures.graphs.svg",
    "guests": """
        alone=base.limits.captured told=base.tracebacks.describe CALLED=search.user_classes.IMPLICIT
        HERE=base.tracebacks.OURS compat.wrappers base.limits search.loading base.tracebacks
    """,
    "hints": "widgets.hints",
    "history": "widgets.playground.history",
    "homework.feedback": "for_homework=compat.wrappers.for_homework",
    "homework.marking": "homework.process homework.results homework.programs homework.files homework.choices",
    "homework.submission": "choose=homework.classes.choose",
    "hunt": """
        astray=search.twins.shows_wrong_view watched=search.stopping.within_limits search.hunt search.found search.twins
        search.exhaustive search.random_runs search.stopping search.judge search.verify base.callbacks compat.wrappers
        search.spaces
    """,
    "incidents": "widgets.playground.incidents",
    "lab": "cli.lab",
    "laws": "knowledge=compat.wrappers.knowledge runs.laws",
    "limits": "base.limits",
    "loading": "search.loading base.tracebacks",
    "panel": "widgets.panel",
    "phones": "widgets.phones",
    "phrases": "compat.phrases schedules.phrases schedules.forms schedules.tables schedules.events",
    "pictures.graphs.labels": "TEXT_GAP=pictures.graphs.space.TEXT_GAP TOKEN_GAP=pictures.graphs.space.TOKEN_GAP",
    "pictures.timeline": """
        PEOPLE=pictures.arguments.PEOPLE STEPS=pictures.arguments.STEPS Traces=pictures.arguments.Traces
        LabelledTraces=pictures.arguments.LabelledTraces check_picture=pictures.arguments.check_picture
        figure_traces=pictures.arguments.figure_traces one_schedule=pictures.arguments.one_schedule
    """,
    "player": "timeline=pictures.timeline pictures.player",
    "player.graph": "pictures.player.graph",
    "player.pages": "pictures.player.pages",
    "player.player": """
        COLOURS=pictures.colours.REPLICAS apart=compat.wrappers.apart runs_of=pictures.timeline.neighbours
        pictures.player.player pictures.player.pages base.words
    """,
    "player.quiz": "pictures.player.quiz",
    "player.screens": "pictures.player.screens",
    "player.timeline": "pictures.timeline",
    "playground": "widgets.playground.playground",
    "records": "records.cases records.bug_reports",
    "records.arguments": "compat.wrappers",
    "regression": "search.regression",
    "runs": """
        blame=runs.run.blame play=compat.wrappers.play NO_RETURN=types.displays.NO_RETURN runs.trace runs.world
        runs.possible types.roles ScheduleError=base.errors.ScheduleError sentence=schedules.writing.sentence
        wrong_clock=runs.clocks.wrong_clock
    """,
    "runs.clocks": """
        UNITS=schedules.clocks.UNITS parse_clocks=schedules.clocks.parse_clocks told=runs.clocks.sentence_with_clock
    """,
    "runs.texts": "types.text_judge",
    "runs.world": "NO_RETURN=types.displays.NO_RETURN call_method=types.roles.call_method",
    "schedules": """
        STEPS=pictures.timeline.STEPS PEOPLE=pictures.timeline.PEOPLE check_picture=pictures.timeline.check_picture
        bounded=compat.wrappers.bounded check_list=compat.wrappers.check_list LETTERS=base.errors.CHARACTERS
        example=schedules.reading.as_list schedules.reading base.errors base.words schedules.formats schedules.phrases
        schedules.events schedules.writing schedules.spelling
    """,
    "schedules.formats": "record=compat.wrappers.record schedules.tokens",
    "search.class_data": "CONTAINERS=runs.storage.CONTAINERS",
    "search.hunt": "seek=search.verify.seek seek_longer=compat.wrappers.seek_longer DEEP=search.judge.DEEP",
    "search.random_runs": """
        roam=compat.wrappers.roam SHRUNK=compat.wrappers.SHRUNK stories=compat.wrappers.stories
        fails=compat.wrappers.fails
    """,
    "search.regression": "name_of_type=types.name_of_type",
    "shrink": "endless=compat.wrappers.endless_names retold=compat.wrappers.retold search.shrink",
    "solved": "widgets.solved",
    "spelling": "schedules.spelling",
    "stage": "Stage=widgets.break_it.BreakIt widgets.break_it",
    "states": "runs.states",
    "terminal": "cli.terminal",
    "twins": "astray=search.twins.shows_wrong_view search.twins",
    "types.family": "shown=base.words.shown inside=base.words.inside",
    "user_classes": "search.user_classes search.advice CLOCKS=base.surroundings.CLOCKS",
    "verdicts": "runs.verdicts",
    "widgets": "folded=widgets.source.folded",
    "widgets.break_it": "what_stopped=widgets.own_code.what_stopped",
    "widgets.counterexamples": """
        keep_counterexample=widgets.own_code.keep_counterexample
        kept_counterexample=widgets.own_code.kept_counterexample
    """,
    "widgets.failed_tests": "records.failed_tests",
    "widgets.panel": "RUN_CELL=base.aliases.RUN_CELL",
    "widgets.playground.edits": "shifted=widgets.typed_steps.shifted runs.arrows",
    "widgets.playground.playground": """
        Panel=widgets.panel.Panel touchable=widgets.panel.touchable choices=widgets.playground.incidents.choices
    """,
    "widgets.walkthrough": "WIDGET_VIEW=widgets.panel.WIDGET_VIEW",
    "widgets.workshop": "KINDS=widgets.symptoms.KINDS",
    "words": "base.words schedules.writing",
    "workshop": "widgets.workshop",
}

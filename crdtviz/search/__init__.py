"""Find counterexamples, for our versions and for users' classes.

`hunt` tries every schedule within limits, with `exhaustive` (breadth first) and `twins` (its cache). `judge` combines
several hunts with the random runs of `swarm`, and `verify` has its public calls. A random run is a `trial`; if it
fails, `simplify` and `shrink` make it short. `replay` confirms every counterexample before it is shown.
`random_runs` has the uniform schedules that homework earns points for, and `spaces` the states of a hunt.

`stopping` handles a search that ends early. The result is a `found.Found`, which `regression` writes as a test. For a
user's class, `adapters` writes an outline, `loading` imports it, `user_classes` and `class_data` check that it can be
judged, and `advice` says why it fails. `reliance` says what a class that passes relies on.
"""

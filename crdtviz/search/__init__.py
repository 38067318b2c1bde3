"""Find counterexamples, for our versions and for users' classes.

`hunt` has the public calls. It combines two strategies: `exhaustive` (breadth first, with `twins` as its cache) and
`random_runs` (followed by `shrink`). `stopping` handles a search that ends early. The result is a `found.Found`, which
`regression` writes as a test. For a user's class, `adapters` writes an outline, `loading` imports it, `user_classes`
checks that it can be judged, and `advice` suggests why it fails.
"""

"""Find counterexamples, for our versions and for users' classes.

`hunt` tries every schedule within limits. `judge` combines several hunts with the random runs of `swarm`, and `verify`
has its public calls. The result is a `found.Found`, and `advice` says why a class fails.
"""

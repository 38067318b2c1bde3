"""Released helpers whose arguments had other names, or that the package no longer needs."""

from ..base.aliases import formerly
from ..runs.possible import first_schedule
from ..search.advice import shared_state
from ..search.user_classes import check_class, check_repeatable

with_names = formerly(names="replicas")
greet = with_names(check_class)
confirm = with_names(check_repeatable)
first = with_names(first_schedule)
shared = with_names(shared_state)

"""Released helpers whose arguments had other names, or that the package no longer needs."""

from ..base.aliases import formerly
from ..search.user_classes import check_class, check_repeatable, first_schedule, shared_state

with_names = formerly(names="replicas")
greet = with_names(check_class)
confirm = with_names(check_repeatable)
first = with_names(first_schedule)
shared = with_names(shared_state)

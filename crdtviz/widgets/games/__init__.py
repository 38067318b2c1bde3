"""The games and the other widgets of single lessons. The playground uses their `phones` too."""

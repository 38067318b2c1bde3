"""The fields of any class as rows of text. Timelines and phones show these where no notation fits."""

"""The parts of a lesson that need a kernel.

The front end, here and in `pictures/`, relies on these facts about the clients:

- Widgets run no scripts, and are not saved. A reloaded page restores them, but forgets display ids, so whatever changes
  later belongs in a widget.
- A text widget sends no cursor. While the kernel is busy, it keeps only its latest value, so the messages of two
  widgets can overtake each other.
- An untrusted notebook loses styles and scripts, but keeps `hidden`. That is why a player is hidden until its style
  shows it.
- JupyterLab takes the arrow keys unless an input has `data-lm-suppress-shortcuts`. The form removes that attribute for
  keys such as Ctrl+S.
- The button Next is sticky. That works only if no box around it scrolls, so walkthroughs and the playground turn off
  the scrolling of their outputs.
- A trusted output can run its cell with a button that has `data-commandlinker-command`. Before there is a kernel, that
  only deletes the outputs.
- The element around a cell's outputs survives a run, also in full screen.
- Adding a large style sheet restyles the whole notebook. A selector that begins with `:has()` can make any change slow.
- If any element has an animation, even one named `none`, Chromium restyles the page for each new cell. So the
  variables with the names of animations have no fallback: without a value, the whole declaration is ignored.
- JupyterLab draws the cells of a notebook one by one, and `content-visibility` skips those that are out of view. Such a
  cell has an estimated height, and Chromium keeps drawing frames for an animation in it.
- A link to `#Heading` scrolls only once, so it misses if the cells above change their heights. For `#heading=Heading`,
  JupyterLab waits for these cells, and keeps the heading in place for three seconds, or until the reader scrolls.
- Firefox does not evaluate container queries again when only `zoom` changes.
- WebKit can leave an element unpainted although its box and style are right, so only a screenshot shows that.
- Safari gives a clicked button, radio button or checkbox the focus only if it has a `tabindex`.
- nbval compares all HTML that `tests/notebooks/nbval.cfg` does not mask, so it must be the same in every run.
"""

"""The web site. `build` writes it, from the pages of `handouts` and the live notebooks of `jupyterlite`.

`browser_python` adds Python and its libraries, and `bytecode` compiles them in advance.
`edition` makes browsers notice a new build. `live/` has the scripts that run in the browser.
"""

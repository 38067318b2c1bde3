"""Adapters for the text of real libraries."""

import loro
import pycrdt


class Yjs:
    def __init__(self, me, members):
        self.__setstate__((members.index(me) + 1, pycrdt.Doc().get_update()))

    def __getstate__(self):
        return self.doc.client_id, self.doc.get_update()

    def __setstate__(self, state):
        self.doc = pycrdt.Doc(client_id=state[0])
        self.text = self.doc.get("text", type=pycrdt.Text)
        self.doc.apply_update(state[1])

    def insert(self, position, letter):
        self.text.insert(position, letter)

    def delete(self, position):
        del self.text[position]

    def merge(self, source):
        self.doc.apply_update(source.doc.get_update())

    def view(self):
        return str(self.text)


class Loro:
    def __init__(self, me, members):
        self.__setstate__((members.index(me) + 1, loro.LoroDoc().export(loro.ExportMode.Snapshot())))

    def __getstate__(self):
        return self.doc.peer_id, self.doc.export(loro.ExportMode.Snapshot())

    def __setstate__(self, state):
        self.doc = loro.LoroDoc()
        self.doc.import_(state[1])
        self.doc.peer_id = state[0]

    def insert(self, position, letter):
        self.doc.get_text("text").insert(position, letter)

    def delete(self, position):
        self.doc.get_text("text").delete(position, 1)

    def merge(self, source):
        self.doc.import_(source.doc.export(loro.ExportMode.Snapshot()))

    def view(self):
        return self.doc.get_text("text").to_string()


class YjsWithOneId(Yjs):
    def __init__(self, me, members):
        super().__init__(me, [me])


class LoroUpdates:
    """Loro's text, with its updates as operations."""

    __init__, __getstate__, __setstate__, view = Loro.__init__, Loro.__getstate__, Loro.__setstate__, Loro.view

    def update_of(self, edit, *arguments):
        before = self.doc.oplog_vv
        edit(self, *arguments)
        self.doc.commit()
        return self.doc.export(loro.ExportMode.Updates(before))

    def insert(self, position, letter):
        return self.update_of(Loro.insert, position, letter)

    def delete(self, position):
        return self.update_of(Loro.delete, position)

    def apply(self, update):
        self.doc.import_(update)

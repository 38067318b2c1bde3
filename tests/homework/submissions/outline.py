class MySet:
    def __init__(self, me, members):
        pass

    def add(self, element):
        pass

    def rem(self, element):
        pass

    def merge(self, source):
        pass

    def view(self):
        return []

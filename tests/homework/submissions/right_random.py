import random
import time


class MySet:
    def __init__(self, name, others):
        print("new replica", name)
        self.tags = {}  # element -> tags
        self.dead = []

    def add(self, item):
        time.sleep(0.01)  # looks more real
        self.tags.setdefault(item, []).append(random.random())
        print(item, "was added")

    def rem(self, item):
        self.dead += self.tags.pop(item, [])

    def merge(self, other):
        for item, tags in other.tags.items():
            mine = self.tags.setdefault(item, [])
            for tag in tags:
                if tag not in mine:
                    mine.append(tag)
        for tag in other.dead:
            if tag not in self.dead:
                self.dead.append(tag)
        for item in list(self.tags):
            self.tags[item] = [tag for tag in self.tags[item] if tag not in self.dead]

    def view(self):
        return (item for item, tags in self.tags.items() if tags)


if __name__ == "__main__":
    input("Press Enter to start")

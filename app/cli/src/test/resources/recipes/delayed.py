"""Runs a recipe in virtual time against a fake client, and prints its calls up to the first release.

The arguments are "job" and the seconds that its acquire takes, or "leader" and the seconds that its step takes.
"""

import logging
import sys
from contextlib import AbstractContextManager, nullcontext
from types import SimpleNamespace

import recipe

kind, delay = sys.argv[1], int(sys.argv[2])
calls = []


class Clock:
    now = 0

    def monotonic(self):
        return self.now

    def sleep(self, seconds):
        self.now += seconds


class Ticket(AbstractContextManager):
    key, token = "key", 1

    def __exit__(self, *failure):
        print(*calls, "release")
        sys.exit(failure[1])


def slow(name):
    def call(*args, **options):
        calls.append(name)
        recipe.time.sleep(delay)
        return Ticket()

    return call


logging.disable()
recipe.time = Clock()
broker = SimpleNamespace(acquire_sync=slow("acquire"))
if kind == "job":
    recipe.run(broker, slow("work"))
else:
    pool = SimpleNamespace(submit=lambda call, *args, **options: call(*args, **options))
    recipe.ThreadPoolExecutor = lambda size: nullcontext(pool)
    recipe.lead(broker, Ticket(), slow("work"))

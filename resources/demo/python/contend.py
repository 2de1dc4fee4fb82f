#!/usr/bin/env python3
"""Lets the published 0.3 client contend for keys, and checks exclusion and fencing tokens.

Each of TASKS tasks takes the next of KEYS x EACH shuffled turns: acquire the key, read its counter, yield, write the
counter plus one, release. Without exclusion a counter ends short. Tokens must rise on every key and never repeat.
If the server asks for a client token, set the environment variable CLIENT_TOKEN.
"""

import argparse
import asyncio
import os
import random
import sys
import time
from collections import Counter

from saro_ticketing import TicketBroker, TicketError


class Ledger:
    """What the holders wrote, and the tokens they showed."""

    def __init__(self, keys: int) -> None:
        self.counters = [0] * keys
        self.last_tokens = [0] * keys
        self.tokens: set[int] = set()
        self.faults: list[str] = []

    async def write(self, key: int, token: int) -> None:
        seen = self.counters[key]
        if token <= self.last_tokens[key]:
            self.faults.append(f"key {key}: token {token} after {self.last_tokens[key]}")
        if token in self.tokens:
            self.faults.append(f"token {token} was granted twice")
        self.tokens.add(token)
        self.last_tokens[key] = token
        await asyncio.sleep(0)
        self.counters[key] = seen + 1


async def work(broker: TicketBroker, turns: list[int], ledger: Ledger) -> None:
    while turns:
        key = turns.pop()
        ticket = await broker.acquire(f"contend-{key}", 30, 30)
        await ledger.write(key, ticket.token)
        if not await ticket.release():
            ledger.faults.append(f"key {key}: token {ticket.token} was not released")


# This client tries a release for as long as its lease, which is to be longer than any election; a lock whose grant got lost
# is free again after it, which is to be well inside the wait.
ENDURED_LEASE = 10


async def endure_once(
    broker: TicketBroker, key: int, ledger: Ledger, outcomes: Counter, granted_at: list[float]
) -> None:
    """One turn while nodes die: what the client is told is counted, and what it holds is written down."""
    try:
        ticket = await broker.acquire(f"endure-{key}", 30, ENDURED_LEASE)
    except TicketError as error:
        outcomes[f"acquire {error.kind}"] += 1
        return
    granted_at.append(time.monotonic())
    await ledger.write(key, ticket.token)
    outcomes["granted"] += 1
    try:
        if not await ticket.release():
            outcomes["release not current"] += 1
    except TicketError as error:
        outcomes[f"release {error.kind}"] += 1


async def endure(broker: TicketBroker, tasks: int, keys: int, seconds: float) -> int:
    ledger = Ledger(keys)
    outcomes: Counter = Counter()
    granted_at: list[float] = []
    end = time.monotonic() + seconds

    async def turns(task: int) -> None:
        turn = task
        while time.monotonic() < end:
            await endure_once(broker, turn % keys, ledger, outcomes, granted_at)
            turn += 1

    await asyncio.gather(*(turns(task) for task in range(tasks)))
    if sum(ledger.counters) != outcomes["granted"]:
        ledger.faults.append(f"{outcomes['granted']} grants and {sum(ledger.counters)} counts: two held a key at once")
    for fault in ledger.faults[:20]:
        print(f"fault: {fault}", file=sys.stderr)
    pause = max((after - before for before, after in zip(granted_at, granted_at[1:])), default=seconds)
    print(", ".join(f"{count} {name}" for name, count in outcomes.items()),
          f"longest pause {pause:.1f} s", f"{len(ledger.faults)} faults", sep="; ")
    return 1 if ledger.faults else 0


async def contend(address: str, tasks: int, keys: int, each: int, seconds: float) -> int:
    broker = TicketBroker(address.split(","), token=os.environ.get("CLIENT_TOKEN", ""))
    if not await broker.wait_ready(10):
        print(f"no server at {address}", file=sys.stderr)
        return 2
    if seconds > 0:
        return await endure(broker, tasks, keys, seconds)
    turns = [key for key in range(keys) for _ in range(each)]
    random.Random(1).shuffle(turns)
    ledger = Ledger(keys)
    total = len(turns)
    start = time.monotonic()
    await asyncio.gather(*(work(broker, turns, ledger) for _ in range(tasks)))
    seconds = time.monotonic() - start
    short = [key for key, count in enumerate(ledger.counters) if count != each]
    ledger.faults += [f"key {key}: counter {ledger.counters[key]} instead of {each}" for key in short]
    for fault in ledger.faults[:20]:
        print(f"fault: {fault}", file=sys.stderr)
    print(f"{total} acquires and releases, {tasks} tasks, {keys} keys, {total / seconds:.0f} ops/s, "
          f"{len(ledger.tokens)} tokens, {len(ledger.faults)} faults")
    return 1 if ledger.faults else 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("address", help="HOST:PORT of a wire 0.3 listener; of a cluster all, by commas")
    parser.add_argument("--tasks", type=int, default=64)
    parser.add_argument("--keys", type=int, default=32)
    parser.add_argument("--each", type=int, default=1250, help="turns on each key")
    parser.add_argument("--seconds", type=float, default=0, help="contend for so long, whatever happens to the nodes")
    arguments = parser.parse_args()
    return asyncio.run(contend(arguments.address, arguments.tasks, arguments.keys, arguments.each, arguments.seconds))


if __name__ == "__main__":
    sys.exit(main())

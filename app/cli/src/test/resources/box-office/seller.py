"""Sells seats with the published client until it is stopped. The argument names a Mode, as in "no-fencing"."""

import asyncio
import fcntl
import os
import random
import sys
from contextlib import asynccontextmanager, suppress
from enum import Enum, auto
from pathlib import Path

from saro_ticketing import TicketBroker, TicketError


class Mode(Enum):
    CORRECT = auto()
    NO_FENCING = auto()
    TIME_OUT_AS_GRANT = auto()
    CRASH_ON_TIME_OUT = auto()
    CRASH_ON_BUSY = auto()
    CRASH_ON_REFUSED_RELEASE = auto()
    HANG_ON_ERROR = auto()
    FIRST_ADDRESS = auto()
    NESTED_CORRECT = auto()
    NESTED_MISSING_RELEASE = auto()
    CHECK_THEN_WRITE = auto()
    JOB_CORRECT = auto()
    JOB_DIES = auto()
    READ_BEFORE_LOCK = auto()
    FENCED_WRITE_ONLY = auto()
    RELEASE_BEFORE_COMMIT = auto()


MODE = Mode[sys.argv[1].upper().replace("-", "_")]
WAIT_SECONDS = 3
LEASE_SECONDS = 2
REPLY_SECONDS = 5
PAYMENT_SECONDS = 0.3
RETRY_SECONDS = 0.05
JOB_SECONDS = 0.1
JOB_INTERVAL_SECONDS = 1.5
SALES = Path("sales")
FENCE = Path("fence")


def write(token, text):
    """Compares the token and writes in one atomic step, like a database. A write without a token always succeeds."""
    with FENCE.open() as fence:
        fcntl.flock(fence, fcntl.LOCK_EX)
        if token is not None:
            if token < int(fence.read()):
                print(f"Token {token} is out of date.", flush=True)
                return
            FENCE.write_text(str(token))
        with SALES.open("a") as sales:
            sales.write(text)


def next_seat():
    return len(SALES.read_text().splitlines()) + 1


async def sell(token):
    # Raise the fence before reading, so that no earlier holder can write between this read and this write.
    if MODE is not Mode.FENCED_WRITE_ONLY:
        write(token, "")
    seat = next_seat()
    if MODE is Mode.CHECK_THEN_WRITE:
        # The last tenth of the work lies between the comparison and the write.
        await asyncio.sleep(0.9 * PAYMENT_SECONDS)
        if FENCE.read_text() == str(token):
            await asyncio.sleep(0.1 * PAYMENT_SECONDS)
            write(None, f"{seat}\n")
    else:
        await asyncio.sleep(PAYMENT_SECONDS)
        write(token, f"{seat}\n")


async def within(seconds, request):
    """Limits the wait for a reply, because the client would wait forever for one that was lost."""
    try:
        return await asyncio.wait_for(request, seconds)
    except TimeoutError:
        raise TicketError("io", "no reply") from None


async def release(ticket):
    with suppress(TicketError):
        was_held = await within(REPLY_SECONDS, ticket.release())
        if MODE is Mode.CRASH_ON_REFUSED_RELEASE:
            assert was_held


@asynccontextmanager
async def locked(broker, key):
    ticket = await within(WAIT_SECONDS + REPLY_SECONDS, broker.acquire(key, WAIT_SECONDS, LEASE_SECONDS))
    if MODE is Mode.NESTED_MISSING_RELEASE:
        yield ticket.token
        await release(ticket)
    else:
        try:
            yield ticket.token
        finally:
            await release(ticket)


async def serve_with_early_read(broker):
    """Idles until a customer comes, and chooses the seat before it has the lock."""
    await asyncio.sleep(random.uniform(0.3, 0.6))
    seat = next_seat()
    async with locked(broker, "concert") as token:
        await asyncio.sleep(PAYMENT_SECONDS)
        write(token, f"{seat}\n")


async def serve_in_transaction(broker):
    """Commits after the release, unless the lock was lost. The next holder reads too late to notice, except in a stall."""
    ticket = await within(WAIT_SECONDS + REPLY_SECONDS, broker.acquire("concert", WAIT_SECONDS, LEASE_SECONDS))
    await asyncio.sleep(PAYMENT_SECONDS)
    seat = next_seat()
    if await within(REPLY_SECONDS, ticket.release()):
        write(None, f"{seat}\n")


async def serve_customer(broker):
    async with locked(broker, "concert") as token:
        if MODE in (Mode.NESTED_CORRECT, Mode.NESTED_MISSING_RELEASE):
            async with locked(broker, "card-reader"):
                await sell(token)
        else:
            await sell(None if MODE is Mode.NO_FENCING else token)


async def handle(error):
    print(f"No lock: {error.kind}", flush=True)
    match MODE, error.kind:
        case Mode.TIME_OUT_AS_GRANT, "timeout":
            # The author assumes that the holder must be dead after so long a wait.
            await sell(None)
        case (Mode.CRASH_ON_TIME_OUT, "timeout") | (Mode.CRASH_ON_BUSY, "busy"):
            raise error
        case Mode.HANG_ON_ERROR, _:
            # The author takes every error for a broken connection, and waits for a reconnect that never comes.
            reconnected = asyncio.Event()
            await reconnected.wait()
        case _:
            await asyncio.sleep(RETRY_SECONDS)


async def serve_customers(broker):
    special = {Mode.READ_BEFORE_LOCK: serve_with_early_read, Mode.RELEASE_BEFORE_COMMIT: serve_in_transaction}
    while True:
        try:
            await special.get(MODE, serve_customer)(broker)
        except TicketError as error:
            await handle(error)


async def run_job(broker):
    """Runs a scheduled job beside the sales. Nobody notices if an error ends it."""
    runs = 0
    while True:
        try:
            async with locked(broker, "job:reminders"):
                await asyncio.sleep(JOB_SECONDS)
            runs += 1
        except TicketError:
            # On a busy machine the first attempts can fail without any fault, and no drill can miss a job that never ran.
            if MODE is Mode.JOB_DIES and runs >= 3:
                return
        await asyncio.sleep(JOB_INTERVAL_SECONDS)


async def main():
    servers = os.environ["TICKETING_SERVERS"].split(",")
    broker = TicketBroker(servers[:1] if MODE is Mode.FIRST_ADDRESS else servers)
    if MODE in (Mode.JOB_CORRECT, Mode.JOB_DIES):
        await asyncio.gather(serve_customers(broker), run_job(broker))
    else:
        await serve_customers(broker)


asyncio.run(main())

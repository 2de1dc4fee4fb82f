"""Sells seats with the published client until it is stopped. The argument names a Mode, as in "no-fencing"."""

import asyncio
import fcntl
import os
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


MODE = Mode[sys.argv[1].upper().replace("-", "_")]
WAIT_SECONDS = 3
LEASE_SECONDS = 2
REPLY_SECONDS = 5
PAYMENT_SECONDS = 0.3
RETRY_SECONDS = 0.05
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


async def sell(token):
    # Raise the fence before reading, so that no earlier holder can write between this read and this write.
    write(token, "")
    seat = len(SALES.read_text().splitlines()) + 1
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


async def main():
    servers = os.environ["TICKETING_SERVERS"].split(",")
    broker = TicketBroker(servers[:1] if MODE is Mode.FIRST_ADDRESS else servers)
    while True:
        try:
            await serve_customer(broker)
        except TicketError as error:
            await handle(error)


asyncio.run(main())

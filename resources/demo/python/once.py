#!/usr/bin/env python3
"""One acquire and its release by each of six new clients, which in a cluster must find the leader first.

usage: once.py HOST:PORT[,HOST:PORT...]; with a CA file in TLS_CA they speak TLS.
"""

import asyncio
import os
import sys

from saro_ticketing import TicketBroker

# Less than the 30 s for which asyncio waits when its TLS close is not answered.
WAIT = 25


async def main(addresses: list[str]) -> None:
    for _ in range(6):
        addresses = addresses[1:] + addresses[:1]
        broker = TicketBroker(addresses, tls=os.environ.get("TLS_CA"))
        ticket = await broker.acquire("once", WAIT, WAIT)
        if not await ticket.release():
            sys.exit(f"fault: token {ticket.token} was not released")
    print("granted and released")


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1].split(",")))

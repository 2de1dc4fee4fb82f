#!/usr/bin/env python3
"""Sells numbered seats from three processes, as an application for "ticketing drill" to test.

usage: seats.py naive     sell until stopped, and trust the lock alone
       seats.py fenced    sell until stopped, and let the database check the fencing token
       seats.py check     exit with code 1 if a seat was sold twice, or if none was sold

The sales are in seats.db in the current directory. "naive" and "fenced" start with an empty database.
"""

import multiprocessing
import os
import sqlite3
import sys
import time
from contextlib import closing

from saro_ticketing import TicketBroker, TicketError

SELLERS = 3
KEY = "seats:concert"
WAIT_SECONDS = 10
LEASE_SECONDS = 3
PAYMENT_SECONDS = 0.3


def open_database() -> sqlite3.Connection:
    return sqlite3.connect("seats.db", timeout=60, isolation_level=None)


def sell_naively(database: sqlite3.Connection, token: int) -> None:
    seat = next_seat(database)
    time.sleep(PAYMENT_SECONDS)
    database.execute("INSERT INTO sales VALUES (?, ?)", (seat, token))


def sell_fenced(database: sqlite3.Connection, token: int) -> None:
    # Raise the fence before reading, so that no earlier holder can write between this read and this write.
    database.execute("UPDATE fence SET token = max(token, ?)", (token,))
    seat = next_seat(database)
    time.sleep(PAYMENT_SECONDS)
    if not database.execute("INSERT INTO sales SELECT ?, token FROM fence WHERE token = ?", (seat, token)).rowcount:
        print(f"seat {seat} was not sold, because token {token} is out of date", flush=True)


def next_seat(database: sqlite3.Connection) -> int:
    return database.execute("SELECT coalesce(max(seat), 0) + 1 FROM sales").fetchall()[0][0]


def seller(sell) -> None:
    broker = TicketBroker(
        os.environ["TICKETING_SERVERS"].split(","), token=os.environ.get("TICKETING_CLIENT_TOKEN", "")
    )
    database = open_database()
    while True:
        try:
            with broker.acquire_sync(KEY, WAIT_SECONDS, LEASE_SECONDS) as ticket:
                sell(database, ticket.token)
        except TicketError as error:
            print(f"no lock: {error.kind}", flush=True)


def run_sellers(sell) -> None:
    with closing(open_database()) as database:
        database.executescript("""
            DROP TABLE IF EXISTS sales; CREATE TABLE sales (seat, token);
            DROP TABLE IF EXISTS fence; CREATE TABLE fence (token); INSERT INTO fence VALUES (0);""")
    sellers = [multiprocessing.Process(target=seller, args=(sell,)) for _ in range(SELLERS)]
    for process in sellers:
        process.start()
    for process in sellers:
        process.join()
    sys.exit("All sellers have failed.")


def check() -> None:
    sales, seats = open_database().execute("SELECT count(*), count(DISTINCT seat) FROM sales").fetchone()
    print(f"{sales} sales of {seats} seats")
    sys.exit(0 if sales == seats > 0 else 1)


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["naive"]:
            run_sellers(sell_naively)
        case ["fenced"]:
            run_sellers(sell_fenced)
        case ["check"]:
            check()
        case _:
            sys.exit(__doc__)

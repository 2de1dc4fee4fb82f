"""Calls a recipe under one kind of trouble, and prints what came of it. Probe.java does the same in Java.

The arguments are the recipe's page, the trial, and the server.
"""

import itertools
import logging
import sys
from pathlib import Path

import psycopg
import recipe
from saro_ticketing import TicketBroker

page, trial, server = sys.argv[1:]
url = Path("database").read_text().removeprefix("jdbc:")
is_account = page == "update-a-row"
db = psycopg.connect(url, autocommit=True)
# A successor that is blocked then fails, instead of hanging the test.
db.execute("SET lock_timeout = '5s'")


class Broker(TicketBroker):
    """Remembers its tickets, so that a trial can end one as the end of its lease would."""

    tickets = []

    def acquire_sync(self, *args, **options):
        self.tickets.append(super().acquire_sync(*args, **options))
        return self.tickets[-1]


broker = Broker([server])


def add_row(row):
    db.execute("INSERT INTO accounts VALUES (%s, 0)" if is_account else "INSERT INTO tasks VALUES (%s)", (row,))


def call(connection, row):
    """Returns whether the recipe reports its work as done."""
    if is_account:
        return recipe.update(broker, connection, row, lambda balance: balance + 1)
    recipe.run(broker, connection, row, 1, str)
    return True


def stored(row):
    query = "SELECT balance FROM accounts WHERE id = %s" if is_account else "SELECT count(*) FROM results WHERE task = %s"
    return db.execute(query, (row,)).fetchone()[0]


def offer(kind, connection):
    before = connection.autocommit, connection.info.transaction_status
    try:
        call(connection, 1)
        print(f"{kind}: accepted")
    except ValueError as error:
        print(f"{kind}:", "refused" if "auto-commit" in str(error) else error)
    assert (connection.autocommit, connection.info.transaction_status) == before


def connections():
    add_row(1)
    default = psycopg.connect(url)
    offer("without auto-commit", default)
    default.execute("INSERT INTO workers VALUES (0)")
    offer("with uncommitted work", default)
    default.rollback()
    with db.transaction(force_rollback=True):
        db.execute("INSERT INTO workers VALUES (0)")
        offer("in a transaction despite auto-commit", db)
    print(f"locks taken: {len(broker.tickets)}, stored: {stored(1)}")


def freeze_after(statement):
    """The holder stands still while its successor works, on a row of their own. Returns false if it has no such statement."""
    row = 100 + statement
    add_row(row)
    statements, reports = itertools.count(1), []

    class Freezing(psycopg.Cursor):
        def execute(self, *args, **options):
            result = super().execute(*args, **options)
            if next(statements) == statement:
                broker.tickets[-1].release_sync()
                reports.append(call(db, row))
            return result

    with psycopg.connect(url, autocommit=True, cursor_factory=Freezing) as holder:
        reports.append(call(holder, row))
    if len(reports) == 1:
        return False
    print(sum(reports), "reported", stored(row), "stored")
    return True


logging.disable()
match trial:
    case "connections":
        connections()
    case "freezes":
        for statement in itertools.count(1):
            if not freeze_after(statement):
                break
    case "missing-row":
        try:
            print(call(db, 1))
        except LookupError as error:
            print(error)
    case "lost-slot":
        print("the work has run" if recipe.try_run(broker, lambda: broker.tickets[-1].release_sync()) else "no slot")
    case _:
        sys.exit(f"There is no trial {trial}.")

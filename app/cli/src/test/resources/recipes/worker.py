"""Calls a recipe again and again, and records its work. Worker.java does the same in Java.

The arguments are the name of the recipe, the worker's number, and the seconds between the runs of a scheduled job.
"""

import os
import subprocess
import sys
import time
from pathlib import Path

import psycopg

name, worker, period = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
db = psycopg.connect(Path("database").read_text().removeprefix("jdbc:"), autocommit=True)
asked = 0.0


def work(subject=0):
    run = db.execute("INSERT INTO runs VALUES (%s, %s, %s, %s, NULL) RETURNING id",
                     (worker, subject, asked, time.monotonic())).fetchone()[0]
    time.sleep(0.3)
    while Path(f"stall-{run}").exists():
        time.sleep(0.05)
    db.execute("UPDATE runs SET ended = %s WHERE id = %s", (time.monotonic(), run))
    return subject


def increment(token):
    rows = db.execute("UPDATE counter SET fence = GREATEST(fence, %s) RETURNING value", (token,)).fetchall()
    value = rows[0][0] + 1
    work(token)
    if db.execute("UPDATE counter SET value = %s WHERE fence = %s", (value, token)).rowcount:
        db.execute("INSERT INTO increments VALUES (%s)", (value,))


def deposit():
    balances = []

    def change(balance):
        balances.append(work(balance) + 1)
        return balances[0]

    if recipe.update(broker, db, 42, change):
        db.execute("INSERT INTO increments VALUES (%s)", balances)


def await_schedule():
    """Each worker is so much later than the one before that the job has ended by then."""
    time.sleep(period - (time.monotonic() - 0.6 * worker) % period)


if name == "report":
    asked = float(os.environ["ASKED"])
    increment(int(os.environ["TICKETING_FENCING_TOKEN"]))
    sys.exit()

if name != "scheduled-job-cron":
    import recipe
    from saro_ticketing import TicketBroker

    broker = TicketBroker(os.environ["TICKETING_SERVERS"].split(","))

db.execute("INSERT INTO workers VALUES (%s)", (worker,))
while True:
    asked = time.monotonic()
    match name:
        case "update-a-row-python":
            deposit()
        case "scheduled-job-python":
            recipe.run(broker, increment)
            await_schedule()
        case "scheduled-job-cron":
            subprocess.run(["./cron-line"], env=os.environ | {"ASKED": str(asked), "WORKER": str(worker)})
            await_schedule()
        case "leader-python":
            recipe.run(broker, "python:leader", increment)
        case "long-work-python":
            recipe.run(broker, db, 7, int(os.environ.get("STEPS", 1_000_000)), lambda step: str(work(step)))
            break
        case "only-once-python":
            if recipe.is_first(broker, int(asked)):
                work(int(asked))
        case "at-most-n-python":
            recipe.try_run(broker, work)
        case _:
            sys.exit(f"There is no recipe {name}.")
    time.sleep(0.1)

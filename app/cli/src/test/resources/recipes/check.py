"""Checks the workers' records against what a page promises. The arguments are the page, its LEASE and its KEEP.

A grant comes after its worker has asked and before the work begins, so no delay can make a correct recipe fail.
"""

import sys
from pathlib import Path

import psycopg

page, lease, keep = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])


def at_most(limit):
    return {
        f"More than {limit} worked at once within their leases": f"""
            SELECT * FROM runs a WHERE {limit} < (SELECT count(*) FROM runs b
                WHERE b.began <= a.began AND a.began < b.ended AND a.began < b.asked + {lease})"""
    }


INCREMENTS = {
    "An update was lost": "SELECT value FROM increments GROUP BY value HAVING count(*) > 1",
    "Hardly anything was written": "SELECT 1 WHERE (SELECT count(*) FROM increments) < 2",
}
DEPOSITS = at_most(1) | INCREMENTS | {
    # Each worker may be between its write and its record of that.
    "The balance differs from the deposits": """
        SELECT * FROM accounts
        WHERE balance - (SELECT count(*) FROM increments) NOT BETWEEN 0 AND (SELECT count(*) FROM workers)""",
}
VIOLATIONS = {
    "update-a-row": DEPOSITS,
    "spring": DEPOSITS | {
        "The balance differs from the entries": "SELECT * FROM accounts WHERE balance != (SELECT sum(amount) FROM entries)",
    },
    "scheduled-job": at_most(1) | INCREMENTS | {
        "The job ran again too soon": f"""
            SELECT * FROM runs a, runs b WHERE a.subject < b.subject AND b.began < a.asked + {keep}""",
    },
    "leader": INCREMENTS | {
        "A leader went back to an old token": """
            SELECT * FROM runs a JOIN runs b USING (worker) WHERE a.began < b.began AND a.subject > b.subject""",
        "No leader kept its key": """
            SELECT 1 WHERE NOT EXISTS (
                SELECT * FROM runs a JOIN runs b USING (worker) WHERE b.id = a.id + 1 AND a.subject < b.subject)""",
    },
    "long-work": {
        "A step is missing, repeated or wrong": """
            SELECT * FROM (SELECT *, row_number() OVER (ORDER BY step) - 1 AS expected FROM results) numbered
            WHERE step != expected OR result != step::text""",
        "The progress is wrong": "SELECT * FROM tasks WHERE next_step = 0 OR next_step != (SELECT count(*) FROM results)",
    },
    "only-once": {
        "An event was handled twice within the lease": f"""
            SELECT * FROM runs a JOIN runs b USING (subject)
            WHERE a.id < b.id AND GREATEST(a.began, b.began) < LEAST(a.asked, b.asked) + {lease}""",
    },
    "at-most-n": at_most(3),
}[page] | {"Hardly any work was done": "SELECT 1 WHERE (SELECT count(*) FROM runs) < 3"}

db = psycopg.connect(Path("database").read_text().removeprefix("jdbc:"), autocommit=True)
for violation, query in VIOLATIONS.items():
    if rows := db.execute(query).fetchmany(5):
        sys.exit(f"{violation}: {rows}")
print("The promise was kept.")

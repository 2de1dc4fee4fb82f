"""Checks the workers' records against what a page promises. The arguments are the page, its LEASE and its KEEP.

A grant comes after its worker has asked and before the work begins, so no delay can make a correct recipe fail.
"""

import sqlite3
import sys

page, lease, keep = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])


def at_most(limit):
    return {
        f"More than {limit} worked at once within their leases": f"""
            SELECT * FROM runs a WHERE {limit} < (SELECT count(*) FROM runs b
                WHERE b.began <= a.began AND a.began < min(b.ended, b.asked + {lease}))"""
    }


INCREMENTS = {
    "An update was lost": "SELECT value FROM increments GROUP BY value HAVING count(*) > 1",
    "Hardly anything was written": "SELECT 1 WHERE (SELECT count(*) FROM increments) < 2",
}
VIOLATIONS = {
    "update-a-row": at_most(1) | INCREMENTS | {
        # Each worker may be between its write and its record of that.
        "The balance differs from the deposits": """
            SELECT * FROM accounts
            WHERE balance - (SELECT count(*) FROM increments) NOT BETWEEN 0 AND (SELECT count(*) FROM workers)""",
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
                SELECT * FROM runs a JOIN runs b USING (worker) WHERE b.rowid = a.rowid + 1 AND a.subject < b.subject)""",
    },
    "long-work": {
        "A step is missing, repeated or wrong": "SELECT * FROM results WHERE step != rowid - 1 OR result != step",
        "The progress is wrong": "SELECT * FROM tasks WHERE next_step = 0 OR next_step != (SELECT count(*) FROM results)",
    },
    "only-once": {
        "An event was handled twice within the lease": f"""
            SELECT * FROM runs a JOIN runs b USING (subject)
            WHERE a.rowid < b.rowid AND max(a.began, b.began) < min(a.asked, b.asked) + {lease}""",
    },
    "at-most-n": at_most(3),
}[page] | {"Hardly any work was done": "SELECT 1 WHERE (SELECT count(*) FROM runs) < 3"}

db = sqlite3.connect("recipe.db", timeout=120)
for violation, query in VIOLATIONS.items():
    if rows := db.execute(query).fetchmany(5):
        sys.exit(f"{violation}: {rows}")
print("The promise was kept.")

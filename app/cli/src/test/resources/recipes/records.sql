-- What the workers record beside a recipe's own tables. Times are seconds of the machine's monotonic clock.
PRAGMA journal_mode = WAL;
CREATE TABLE workers (worker INTEGER);
-- Each piece of work that a recipe has let a worker begin. The subject is its token, event, step or old balance.
CREATE TABLE runs (worker INTEGER, subject INTEGER, asked REAL, began REAL, ended REAL);
-- The new value of each increment that a worker was told had succeeded.
CREATE TABLE increments (value INTEGER);
-- Jobs and leaders increment this counter, with the token that the recipe gives them.
CREATE TABLE counter (value INTEGER, fence INTEGER);
INSERT INTO counter VALUES (0, 0);

-- What the workers record beside a recipe's own tables. Times are seconds of the machine's monotonic clock.
CREATE TABLE workers (worker INTEGER);
-- Each piece of work that a recipe has let a worker begin. The subject is its token, event, step or old balance.
CREATE TABLE runs (worker INTEGER, subject BIGINT, asked FLOAT8, began FLOAT8, ended FLOAT8, id SERIAL);
-- The new value of each increment that a worker was told had succeeded.
CREATE TABLE increments (value BIGINT);
-- Jobs and leaders increment this counter, with the token that the recipe gives them.
CREATE TABLE counter (value BIGINT, fence BIGINT);
INSERT INTO counter VALUES (0, 0);

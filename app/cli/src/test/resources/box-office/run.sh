#!/bin/sh
# Empties the sales in the current directory, and runs three sellers with the command in the arguments.
# The file "sales" has one sold seat on each line, and "fence" has the highest fencing token that the store has seen.
: >sales
[ -f fence ] || echo 0 >fence
trap wait TERM
for _ in 1 2 3; do
  "$@" &
done
wait

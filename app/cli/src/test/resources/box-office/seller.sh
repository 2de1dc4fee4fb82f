#!/bin/sh
# Sells seats under "ticketing acquire" until it is stopped. The argument is "correct" or the name of a mistake.
mode=$1

# Runs the arguments unless the store has seen a higher token. Like a database, it does both in one atomic step.
if_current() (
  flock 9
  if [ "$mode" != no-fencing ]; then
    [ "$TICKETING_FENCING_TOKEN" -ge "$(cat fence)" ] || exit 1
    echo "$TICKETING_FENCING_TOKEN" >fence
  fi
  "$@"
) 9>>fence

sell() {
  # Raise the fence before reading, so that no earlier holder can write between this read and this write.
  if_current true || return 0
  seat=$(($(wc -l <sales) + 1))
  sleep 1 # The customer pays.
  if_current echo "$seat" >>sales || echo "Seat $seat was not sold, because the token is out of date."
}

if [ "${2:-}" = sell ]; then
  sell
  exit
fi

servers=$TICKETING_SERVERS
case $mode in
  correct | no-fencing) ;;
  set-e) set -e ;;
  first-address) servers=${servers%%,*} ;;
  *) echo "There is no mode $mode." >&2 && exit 2 ;;
esac
while true; do
  ticketing acquire concert --server "$servers" --wait 6 --lease 4 -- sh "$0" "$mode" sell
  sleep 0.1
done

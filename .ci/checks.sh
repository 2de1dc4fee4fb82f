# Shared functions for the bash scripts that test the built product from outside. A script that sources this file gets a temporary
# directory, $work. On exit, the directory is deleted and the background jobs are stopped. Define clean_up to undo anything else.
set -u
script=$(basename "$0")
work=$(mktemp -d)
passed=0
failed=0
unset "${!TICKETING_@}"
# A training run in the background would compete with the servers under test, and could outlast the script.
export TICKETING_REHEARSE=off

clean_up() { :; }
# shellcheck disable=SC2046 # each process id must be a separate argument
trap 'clean_up; stop $(jobs -p); rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

give_up() { echo "$script: $1" >&2; exit 2; }
# ./test reports a part that exits with this code as skipped, which is no pass.
skip() { echo "$script: skipped: $1"; exit 3; }
stop() { kill "$@"; wait "$@"; } 2>/dev/null

# Installs the given Debian packages if they are missing.
need_packages() {
  local name missing=()
  command -v apt-get >/dev/null || skip "this script runs only on Debian and Ubuntu, because it needs these packages: $*."
  for name; do
    [[ $(dpkg-query -W -f '${db:Status-Status}' "$name" 2>/dev/null) = installed* ]] || missing+=("$name")
  done
  [ ${#missing[@]} -gt 0 ] || return 0
  [ "$(id -u)" = 0 ] || skip "some packages are missing. Run: sudo apt install ${missing[*]}"
  echo "$script: installing: apt-get install ${missing[*]}" >&2
  apt-get update -qq >"$work/apt" 2>&1
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >>"$work/apt" 2>&1 ||
    give_up "the installation failed: $(tail "$work/apt")"
}

# check DESCRIPTION COMMAND...: reports whether the command succeeds. Prints the command's output only if it fails.
check() {
  local what=$1
  shift
  if "$@" >"$work/said" 2>&1; then
    passed=$((passed + 1))
    echo "  ok    $what"
  else
    echo "  FAIL  $what (exit code $?)"
    failed=$((failed + 1))
    sed 's/^/        /' "$work/said" | tail -n 20
    return 1
  fi
}

# Prints the totals and exits. If a check failed, it first prints the last lines of $work/*.log.
finish() {
  [ $failed = 0 ] || tail -v -n 15 "$work"/*.log
  echo "$passed passed, $failed failed, $SECONDS s"
  exit $((failed > 0))
}

is() { [ "$1" = "$2" ] || { echo "expected: $2"; echo "was:      $1"; return 1; }; }
contains() { [[ $1 = *"$2"* ]] || { echo "expected to contain: $2"; echo "was: $1"; return 1; }; }
exits_with() { local code=$1; shift; "$@"; is "$?" "$code"; }

# Repeats the command until it succeeds. The timeout is much longer than even a busy machine needs.
eventually() {
  local until=$((SECONDS + ${PATIENCE_SECONDS:-180}))
  until "$@"; do
    [ $SECONDS -lt $until ] || return 1
    sleep 0.3
  done
}

listens() { grep -qs "$(printf ':%04X 0*:0000 0A' "$1")" /proc/net/tcp /proc/net/tcp6; }
is_connected_to() { grep -qs "$(printf ':%04X 01 ' "$1")" /proc/net/tcp /proc/net/tcp6; }

# Prints the first of 512 consecutive unused ports, all below Linux's range of ephemeral ports.
free_ports() {
  local high
  while high=$((48 + RANDOM % 76)) && grep -qsE "$(printf ':(%02X|%02X).. ' $high $((high + 1)))" /proc/net/tcp /proc/net/tcp6; do :; done
  echo $((high * 256))
}

# Starts a virtual screen the size of a small laptop's, and sets DISPLAY.
open_display() {
  Xvfb -displayfd 3 -noreset -screen 0 1366x768x24 3>"$work/display" 2>/dev/null &
  eventually test -s "$work/display" || give_up "Xvfb did not start."
  DISPLAY=:$(cat "$work/display")
  export DISPLAY
}

# Writes certificate.pem and key.pem for 127.0.0.1 into the directory $1. The certificate is valid for five days.
make_certificate() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 5 -subj /CN=localhost \
    -addext basicConstraints=critical,CA:FALSE -addext subjectAltName=IP:127.0.0.1 -keyout "$1/key.pem" -out "$1/certificate.pem" 2>/dev/null
}

# Sourced by the bash scripts that try the built product from outside. Gives them the folder $work, which goes when they end, as
# do their background jobs; a script with more to undo defines clean_up.
set -u
script=$(basename "$0")
work=$(mktemp -d)
passed=0
failed=0
unset "${!TICKETING_@}"

clean_up() { :; }
# shellcheck disable=SC2046 # one id a word
trap 'clean_up; stop $(jobs -p); rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

give_up() { echo "$script: $1" >&2; exit 2; }
stop() { kill "$@"; wait "$@"; } 2>/dev/null

# Installs those of these Debian packages that are missing.
need_packages() {
  local name missing=()
  command -v apt-get >/dev/null || give_up "it runs on Debian and Ubuntu only, since it needs their packages: $*."
  for name; do
    [[ $(dpkg-query -W -f '${db:Status-Status}' "$name" 2>/dev/null) = installed* ]] || missing+=("$name")
  done
  [ ${#missing[@]} -gt 0 ] || return 0
  [ "$(id -u)" = 0 ] || give_up "first install what it needs: sudo apt install ${missing[*]}"
  echo "$script: installing: apt-get install ${missing[*]}" >&2
  apt-get update -qq >"$work/apt" 2>&1
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >>"$work/apt" 2>&1 ||
    give_up "that failed: $(tail "$work/apt")"
}

# check WHAT COMMAND...: whether the command succeeds; what it says only when it does not.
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

# Ends the script; after a failure with the ends of $work/*.log.
finish() {
  [ $failed = 0 ] || tail -v -n 15 "$work"/*.log
  echo "$passed passed, $failed failed, $SECONDS s"
  exit $((failed > 0))
}

is() { [ "$1" = "$2" ] || { echo "expected: $2"; echo "was:      $1"; return 1; }; }
contains() { [[ $1 = *"$2"* ]] || { echo "expected within: $2"; echo "was: $1"; return 1; }; }
ends_with() { local code=$1; shift; "$@"; is "$?" "$code"; }

# Repeats the command until it succeeds. The limit only ends a wait that is in vain: it is far beyond what a busy machine needs.
eventually() {
  local until=$((SECONDS + ${PATIENCE_SECONDS:-180}))
  until "$@"; do
    [ $SECONDS -lt $until ] || return 1
    sleep 0.3
  done
}

listens() { grep -qs "$(printf ':%04X 0*:0000 0A' "$1")" /proc/net/tcp /proc/net/tcp6; }
is_connected_to() { grep -qs "$(printf ':%04X 01 ' "$1")" /proc/net/tcp /proc/net/tcp6; }

# The first of 512 ports that nobody uses, below those that Linux hands out by itself.
free_ports() {
  local high
  while high=$((48 + RANDOM % 76)) && grep -qsE "$(printf ':(%02X|%02X).. ' $high $((high + 1)))" /proc/net/tcp /proc/net/tcp6; do :; done
  echo $((high * 256))
}

# Starts a virtual screen of a small laptop's size, and has DISPLAY name it.
open_display() {
  Xvfb -displayfd 3 -noreset -screen 0 1366x768x24 3>"$work/display" 2>/dev/null &
  eventually test -s "$work/display" || give_up "Xvfb does not start."
  DISPLAY=:$(cat "$work/display")
  export DISPLAY
}

# Writes certificate.pem and key.pem for 127.0.0.1 into the folder $1; they last five days.
make_certificate() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 5 -subj /CN=localhost \
    -addext basicConstraints=critical,CA:FALSE -addext subjectAltName=IP:127.0.0.1 -keyout "$1/key.pem" -out "$1/certificate.pem" 2>/dev/null
}

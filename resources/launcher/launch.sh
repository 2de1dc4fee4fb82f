# Starts Java for a clone, a Linux package or an archive. A launcher sets these variables, sources this file, and calls _ticketing_start:
#   _ticketing_app    the folder with the jars, this file, the table jvm-options and any start-up caches
#   _ticketing_java   the Java executable, in the folder bin of its home
#   _ticketing_name   optionally, what the program's hints call the launcher
# The variables have a prefix so that they cannot overwrite a caller's variable, which the COMMAND of an acquire would then inherit.
_ticketing_release=${_ticketing_java%/*/*}/release

# The order must be the same on every machine, because Java uses a cache only with the class path that it was made for.
case $_ticketing_app in ?:/*) _ticketing_separator=';' ;; *) _ticketing_separator=: ;; esac
_ticketing_class_path=$(LC_ALL=C IFS=$_ticketing_separator && set -- "$_ticketing_app"/*.jar && printf %s "$*")

# Sets _ticketing_options to the options of the sections whose heading has one of the given words.
# Sets _ticketing_group to the group of commands among those sections.
_ticketing_read_table() {
  _ticketing_options= _ticketing_group=server _ticketing_applies=
  while read -r _ticketing_line; do
    case $_ticketing_line in
      -*) _ticketing_options="$_ticketing_options${_ticketing_applies:+ $_ticketing_line}" ;;
      \[*)
        _ticketing_applies=
        for _ticketing_word; do
          case " $_ticketing_line " in *" $_ticketing_word "*) _ticketing_applies=1 ;; esac
        done
        case $_ticketing_applies$_ticketing_line in
          1*"] "*) _ticketing_group=${_ticketing_line%%]*} && _ticketing_group=${_ticketing_group#?} ;;
        esac ;;
    esac
  done <"$_ticketing_app/jvm-options"
}

# Chooses the options for this Java and for $1, which is a command, or the name of a group in brackets.
_ticketing_choose() {
  set -- '[all]' "$1"
  ! grep -qs javafx "$_ticketing_release" "${_ticketing_release%/*}/lib/javafx.properties" || set -- "$@" '[javafx]'
  grep -qs '^JAVA_VERSION="25' "$_ticketing_release" || set -- "$@" '[newer-java]'
  _ticketing_read_table "$@"
}

# Prints what a cache depends on. Before 25.0.4, Java does not notice that a jar was replaced, and runs the cached classes.
_ticketing_cache_inputs() (
  cat "$_ticketing_release" && cd "$_ticketing_app" && LC_ALL=C &&
    { stat -L -c '%n %s %Y' ./*.jar || stat -L -f '%N %z %m' ./*.jar; }
) 2>/dev/null

# Succeeds if the caches were made for these jars and this Java. The file caches.txt has a line of options, and then the inputs.
_ticketing_caches_are_current() {
  # A new cache gets the time of that file. One with another time has been overwritten, and could crash Java.
  for _ticketing_file in "$_ticketing_app"/*.aot; do
    [ -f "$_ticketing_file" ] || continue
    [ ! "$_ticketing_file" -nt "$_ticketing_app/caches.txt" ] && [ ! "$_ticketing_file" -ot "$_ticketing_app/caches.txt" ] || return
  done
  [ -r "$_ticketing_app/caches.txt" ] &&
    { read -r _ticketing_cache_options && [ "$(cat)" = "$(_ticketing_cache_inputs)" ]; } <"$_ticketing_app/caches.txt"
}

# Sets _ticketing_cache to a start-up cache for the chosen group and adds its options, if there is one that can be used.
_ticketing_find_cache() {
  _ticketing_cache=
  # Java refuses some options beside a cache, and an agent should see every class being loaded. A file of options may contain either.
  case "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
    *-Xshare* | *AOT* | *Archive* | *ClassList* | *SharedSpaces* | *-javaagent* | *-agent* | *-Xrun* | *@* | *Flags=* | *OptionsFile=*) return ;;
  esac
  # Java reads this variable after our options, so it could turn the messages about a cache on again.
  case ${_JAVA_OPTIONS:-} in *-Xlog*) return ;; esac
  set -- "$_ticketing_app/$_ticketing_group.aot"
  [ "$_ticketing_group" != diagnose ] || set -- "$_ticketing_app/console.aot"
  # A clone often has only the server's cache, which has many of the classes that the other commands need.
  [ -r "$1" ] || set -- "$_ticketing_app/server.aot"
  if [ -r "$1" ] && _ticketing_caches_are_current; then
    _ticketing_cache=$1 _ticketing_options="$_ticketing_options $_ticketing_cache_options"
  fi
}

# Replaces this shell with the program, and passes the arguments to it.
_ticketing_start() {
  # Except on macOS, Java reads arguments as ASCII if no locale is set, or if the locale is not installed here (ssh forwards LANG and LC_*).
  case "$(locale charmap 2>&1)" in
    ANSI_X3.4* | *ASCII | *locale*) [ "$(uname -s)" = Darwin ] || export LC_ALL=C.UTF-8 ;;
  esac
  # Dash drops variables with names such as a.b. Linux still has them, and Ticketing restores them for the user's COMMAND.
  case "${1:-}" in acquire | drill)
    : "${_TICKETING_DROPPED=$({ LC_ALL=C grep -azv '^[A-Za-z_][A-Za-z0-9_]*=' /proc/$$/environ | head -c 90000 | base64; } 2>/dev/null)}"
    export _TICKETING_DROPPED ;;
  esac
  case "${1:-} ${2:-}" in
    " " | -* | *" --help" | *" -h" | \[*) _ticketing_choose help ;;
    *) _ticketing_choose "$1" ;;
  esac
  _ticketing_find_cache
  set -f
  # shellcheck disable=SC2086 # each option must be a separate argument
  set -- $_ticketing_options ${_ticketing_cache:+"-XX:AOTCache=$_ticketing_cache"} "-Djava.library.path=$_ticketing_app" \
    "-Dticketing.launcher=${_ticketing_name:-$0}" -cp "$_ticketing_class_path" io.ticketing.app.boot.Main "$@"
  set +f
  exec "$_ticketing_java" "$@"
}

import StateMachine

/// The functions that the script of an imported service can call. A script includes only the ones
/// that it needs.
enum ShellFunction: CaseIterable {
  case skip, fail, failWithoutRetry
  /// Fails the run if the job's user cannot access a path, because a test would treat the path as
  /// missing.
  case accessible
  case hasFiles, matchesFile, isHost, onACPower, hasCapability
  case requireMounts, makeDirectory
  /// Runs commands as systemd does. See `runnerText`.
  case runner

  var text: String {
    switch self {
    case .skip: #"_skip() { echo "skipped: $1" >&2; \#(Self.reportSkip); exit 0; }"#
    case .fail: #"_fail() { echo "$1" >&2; exit 1; }"#
    case .failWithoutRetry:
      #"""
      _fail() {
        [ -z "$CARILLON_EVENTS_FD" ] || echo '{"final":true}' >&4
        echo "$1" >&2
        exit 1
      }
      """#
    case .accessible:
      #"""
      _accessible() {
        case $(LC_ALL=C ls "$1" "$2" 2>&1 >/dev/null) in
          *'Permission denied') _fail "the user $(id -un) has no access to $2, which systemd examined as root" ;;
        esac
      }
      """#
    case .hasFiles:
      #"""
      _has_files() {
        ls "$1/" 2>/dev/null | grep -Evq '^(lost\+found|aquota\.(user|group))$|~$|\.(swp|bak|old|new|rpm(new|save|orig)|dpkg-(old|new|tmp|dist|bak|backup|remove)|ucf-(new|old|dist))$'
      }
      """#
    case .matchesFile: #"_matches_file() (IFS=; set -- $1; [ -e "$1" ] || [ -L "$1" ])"#
    case .isHost:
      #"""
      _is_host() {
        set -- "$(printf %s "$1" | tr A-Z a-z)"
        case $(uname -n | tr A-Z a-z) in $1) return 0 ;; esac
        [ "$(cat /etc/machine-id 2>/dev/null)" = "$(printf %s "$1" | tr -d -)" ]
      }
      """#
    case .onACPower:
      #"""
      _on_ac_power() {
        _status=0
        for _supply in /sys/class/power_supply/*; do
          if ! grep -qsx Battery "$_supply/type"; then
            grep -qsx '[12]' "$_supply/online" && return 0
          elif ! grep -qsx Device "$_supply/scope" && grep -qsx Discharging "$_supply/status"; then
            _status=1
          fi
        done
        return $_status
      }
      """#
    case .hasCapability:
      #"""
      _has_capability() {
        _set=$(sed -n 's/^CapBnd:.//p' /proc/1/status) || _fail 'cannot test the capabilities of the host'
        [ $((0x$_set >> $1 & 1)) = 1 ]
      }
      """#
    case .requireMounts:
      #"""
      _require_mounts() {
        _folder=$1
        while [ "${_folder#/}" != "$_folder" ]; do
          if { ! findmnt -M "$_folder" && { findmnt --fstab -M "$_folder" || systemctl cat "$_folder"; }; } >/dev/null 2>&1; then
            systemctl --no-ask-password start "$_folder"
            findmnt -M "$_folder" >/dev/null || _fail "RequiresMountsFor=$1: $_folder is not mounted"
          fi
          _folder=${_folder%/*}
        done
      }
      """#
    // Root follows no symbolic link here, because the user may own the parent directory.
    case .makeDirectory:
      #"""
      _make_directory() {
        mkdir -p "$1" && if [ -n "$3" ]; then
          [ "$(stat -c %u:%g "$1")" = "$3" ] || chown -hR "$3" "$1"
          [ "$(id -u)" != 0 ] || set -- "$@" setpriv --reuid "${3%:*}" --regid "${3#*:}" --clear-groups
          _folder=$1 _mode=$2
          shift 3
          "$@" chmod "$_mode" "$_folder"
        else
          chmod "$2" "$1"
        fi || _fail 'cannot prepare a directory of the service'
      }
      """#
    case .runner: Self.runnerText + "\n" + Self.expanderText
    }
  }

  /// Keeps a run whose condition is not met from counting as a success. The result's descriptor is not
  /// open if somebody runs the script by hand.
  static let reportSkip = "echo '\(SkippedWork.result)' 2>/dev/null >&3"

  /// `_run SETTING PREFIXES PROGRAM ARGUMENTS…` runs one command and returns whether the next may
  /// follow. The script defines `_launch`, `_stop`, `_stop_post` and the variables that
  /// `ServiceScript` lists.
  ///
  /// Each command runs in its own session, so the worker's SIGTERM reaches only this shell. The
  /// shell stops the command, with SIGKILL if necessary, and still has time for the cleanup. The
  /// cleanup ignores SIGTERM, so that a timeout cannot interrupt it. `env` restores the signals
  /// that a shell would pass on as ignored.
  private static let runnerText = #"""
    _run() {
      _setting=$1 _prefix=$2 _program=$3
      shift 3
      case $_program in */*) ;; *)
        for _folder in $(echo "$PATH" | tr : ' '); do
          if [ -x "$_folder/$_program" ]; then _program=$_folder/$_program; break; fi
        done ;;
      esac
      case $_setting in ExecStop*)
        export SERVICE_RESULT="$_result"
        [ -z "$_main_code" ] || export EXIT_CODE="$_main_code" EXIT_STATUS="$_main_status" ;;
      esac
      _code=$(_files=$_files awk "$_expander" "$_program" "$@") || { _failed resources 78; return 1; }
      [ "$_setting" != ExecStart ] || _main_code=killed _main_status=TERM
      set -- setsid env --default-signal=INT,QUIT,TERM
      case $_setting in
        ExecStop*) (_launch "$@" timeout -k 5 "$_stop_seconds"); _status=$? ;;
        *) _running=$_setting; _launch "$@" & wait $!; _status=$? _running= ;;
      esac
      _record "$_status" "$_setting" "$_prefix"
    }
    _record() {
      _how=exited _what=$1 _kind=exit-code
      if [ "$1" -gt 128 ] && [ "$1" -lt 160 ]; then _how=killed _what=$(kill -l "$1") _kind=signal; fi
      [ "$2" != ExecStart ] || _main_code=$_how _main_status=$_what
      case $3 in *-*) return 0 ;; esac
      case " 0 $_accepted " in *" $1 "*) return 0 ;; esac
      case $2:$_how:$1 in
        ExecCondition:*:255) ;;
        ExecCondition:exited:*) echo "skipped: ExecCondition= exited with $1" >&2; _kind=exec-condition _main_code=$_how _main_status=$1; set -- 0 ;;
        ExecStop*:124) echo "$2= ran longer than ${_stop_seconds}s" >&2; _kind=timeout ;;
      esac
      _failed $_kind "$1"
      return 1
    }
    _failed() {
      [ "$_result" != success ] || _result=$1
      [ "$_exit" != 0 ] || _exit=$2
    }
    _terminate() {
      [ -n "$!" ] || return 0
      kill -s "$_signal" -- "-$!" || [ -z "$_running" ] || kill -s KILL $!
      _ticks=$((_stop_seconds * 10))
      while kill -s 0 -- "-$!"; do
        [ $((_ticks -= 1)) -ge 0 ] || { kill -s KILL -- "-$!"; break; }
        sleep 0.1
      done
    } 2>/dev/null
    _interrupt() {
      trap '' TERM
      _exit=143
      if [ -n "$CARILLON_DEADLINE" ] && [ "$(date +%s)" -ge "$(date -d "$CARILLON_DEADLINE" +%s)" ]; then
        _failed timeout
      fi
      [ "$_running" != "$_stoppable" ] || _stop
      _terminate
      if [ -n "$_running" ]; then wait $!; _record $? "$_running" ''; _running=; fi
      _failed signal
      _finish
    }
    _finish() {
      trap '' TERM
      _stop_post
      exit "$_exit"
    }
    """#

  /// An awk program that reads the files in `$_files` by the rules of `EnvironmentFile=`, replaces
  /// the variables in its arguments, and prints shell code that starts the command. Sourcing such a
  /// file in the shell would execute parts of it and ignore the quotes in a value. Only the
  /// command's process evaluates the code, so no variable from a file affects a program that runs
  /// as root. For the same reason, the script holds some variables back as `_unit_NAME`.
  private static let expanderText = #"""
    _expander='
    function quote(text) { gsub(q, q "\"" q "\"" q, text); return q text q }
    function get(name) { return name in set ? set[name] : name in ENVIRON ? ENVIRON[name] : "" }
    function assign(name, value) {
      gsub(/^[ \t]+|[ \t]+$/, "", name)
      if (name ~ /^[A-Za-z_][A-Za-z0-9_]*$/) set[name] = value
    }
    function parse(text,  i, c, state, name, value, blanks) {
      for (i = 1; (c = substr(text, i, 1)) != ""; i++) {
        if (state == q || state == "\"") {
          if (c == state) { state = "start"; continue }
          if (c == "\\" && state != q) {
            if ((c = substr(text, ++i, 1)) == "\n") continue
            if (!index("\"\\`$", c)) c = "\\" c
          }
          value = value c
        } else if (c == "\n" || c == "\r") {
          if (state) assign(name, value)
          state = name = value = blanks = ""
        } else if (!state) {
          if (c == "=" && name !~ /^[ \t]*[#;]/) state = "start"; else name = name c
        } else if (c == " " || c == "\t") {
          if (state == "value") blanks = blanks c
        } else if (state == "start" && (c == q || c == "\"")) {
          state = c
        } else {
          if (c == "\\" && (c = substr(text, ++i, 1)) == "\n") c = ""
          value = value blanks c; blanks = ""; state = "value"
        }
      }
      if (state) assign(name, value)
    }
    function fields(text,  i, c, mark, word, open, all) {
      for (i = 1; (c = substr(text, i, 1)) != ""; i++) {
        if (!mark && c ~ /[ \t\r\n]/) { if (open) all = all " " quote(word); word = open = ""; continue }
        open = 1
        if (c == "\\") word = word substr(text, ++i, 1)
        else if (mark ? c == mark : c == q || c == "\"") mark = mark ? "" : c
        else word = word c
      }
      return open ? all " " quote(word) : all
    }
    function expand(word,  all) {
      if (word ~ /^[$]([^{$]|$)/) return fields(get(substr(word, 2)))
      while (match(word, /[$]([$]|[{][A-Za-z0-9_]+[}])/)) {
        all = all substr(word, 1, RSTART - 1) (RLENGTH == 2 ? "$" : get(substr(word, RSTART + 2, RLENGTH - 3)))
        word = substr(word, RSTART + RLENGTH)
      }
      return " " quote(all word)
    }
    BEGIN {
      q = "\047"
      for (name in ENVIRON) if (name ~ /^_unit_/) { set[substr(name, 7)] = ENVIRON[name]; held = held " " name }
      count = split(ENVIRON["_files"], files, "\n")
      for (n = 1; n <= count; n++) {
        file = files[n]; optional = sub(/^-/, "", file); text = ""
        while ((status = (getline line < file)) > 0) text = text line "\n"
        close(file)
        if (status < 0 && (!optional || !system("test -e " quote(file)))) {
          print "EnvironmentFile=" file " is missing, or the user of the job cannot read it" | "cat >&2"
          exit 1
        }
        parse(text)
      }
      for (name in set) {
        if (name ~ /^(E?UID|PPID|OPTIND)$/) reserved = reserved " " name "=" quote(set[name])
        else code = code "export " name "=" quote(set[name]) "\n"
      }
      code = code "exec " (reserved ? "/usr/bin/env" reserved " " : "") quote(ARGV[1])
      for (n = 2; n < ARGC; n++) code = code expand(ARGV[n])
      print "unset _code" held "\n" code
    }'
    """#
}

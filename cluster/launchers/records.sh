# shellcheck shell=bash
# Separates the records from the log in a client's output. It writes these files in the current directory:
#
#   KIND-STREAM    exists once the record `probe`, `ready` or `started` has arrived on stream 1 or 2
#   early-STREAM   a copy of the output that precedes the command's start
#   records        the records that follow the command's end

has_record() { [[ -e $1-1 || -e $1-2 ]] || grep -qs "^$1 " records; }

# Prints the last output before the command's start. A login may have sent its errors to standard output.
early_error() { if [ -s early-2 ]; then last_lines early-2; else last_lines early-1; fi; }

# Prints the available input, without waiting for the end of a line.
read_available() { dd bs=64K count=1 status=none; }

# Empties the file `block`, and fails unless it has room for 256 KiB. The file has no name, because the secrets
# in the output are not masked yet.
reserve_block() {
  local file descriptor
  if [ -z "$block" ]; then
    file=$(mktemp -p /dev/shm) || return
    exec {descriptor}<>"$file"
    rm "$file"
    block=/dev/fd/$descriptor
  fi
  : >"$block" && fallocate --keep-size --length 256K "$block"
} 2>/dev/null

# The shell is slow with large strings, so a flood of output bypasses it. This copies the input until `block`
# holds a part that is small or may contain a mark. It fails if there is no room for a block.
copy_flood() {
  while reserve_block; do
    read_available >>"$block"
    dd if=/dev/stdin iflag=nonblock bs=64K count=3 status=none >>"$block" 2>/dev/null || true
    read -rN 4096 _ <"$block" && ! grep -qF $'\036' "$block" || return 0
    cat "$block"
    read -rN 1 last_byte < <(exec tail -c 1 "$block") || true
  done
  return 1
}

# Sets `chunk` to the next input that needs the shell's attention. A variable cannot hold NUL, so the bytes are
# escaped for printf's %b. Fails at the end of the input.
read_chunk() {
  local source=(read_available)
  if [[ ${#chunk} -ge 4096 && -z $text && -e started-$stream ]] && copy_flood; then source=(cat "$block"); fi
  chunk=$("${source[@]}" | sed 's/\\/\\\\/g; s/\x00/\\0000/g' && echo .)
  chunk=${chunk%.}
  [ -n "$chunk" ]
}

# log_bytes COUNT: moves the beginning of `text` to the log.
log_bytes() {
  [ "$1" != 0 ] || return 0
  printf %b "${text:0:$1}"
  [ -e "started-$stream" ] || printf %b "${text:0:$1}" >>"early-$stream"
  last_byte=${text:$1-1:1} text=${text:$1}
}

# An error message of the launcher must not continue the command's last line.
end_line() { [[ $stream == 1 || $last_byte == $'\n' ]] || echo; }

# receive STREAM: copies standard input without its records, up to the record `end`.
receive() {
  local stream=$1 mark=$'\036'"record-$CARILLON_LAUNCH_ID " text='' last_byte=$'\n' chunk='' block=''
  local part held reads=0
  local -A pending=([progress]='' [held]='' [outputs]='')
  trap '' TERM
  while read_chunk; do
    text+=$chunk
    while [[ $text == *"$mark"* ]]; do
      part=${text%%"$mark"*}
      log_bytes ${#part}
      [[ $text == *$'\n'* || ${#text} -gt 1000 ]] || continue 2
      take_record
    done
    # The next chunk may complete a mark.
    part=${text: -${#mark}} part=${part:-$text}
    for ((held = ${#part}; held > 0; held--)); do [[ $part != *"${mark:0:held}" ]] || break; done
    log_bytes $((${#text} - held))
    # Each read starts processes, so a steady trickle of output is collected for a moment.
    ((++reads < 20 || ${#chunk} >= 4096)) || sleep 0.1
  done
  log_bytes ${#text}
  end_line
}

# take_live KIND SIGN TEXT: handles a piece of a line (+), its last piece (.), or the beginning (<) or the
# end (>) of a new version of the outputs.
take_live() {
  pending[$1]+=$3
  case $1$2 in
    *+) return ;;
    outputs.) pending[$1]+=$'\n' && return ;;
    progress. | held.) printf '%b\n' "${pending[$1]}" >&4 ;;
    'outputs>') printf %b "${pending[$1]}" >"${CARILLON_OUTPUT:-/dev/null}" ;;
  esac
  pending[$1]=''
}

# Handles the record at the beginning of `text`. Does not return if a faster program can copy the rest.
take_record() {
  local live=$'live-(progress|held|outputs) (.)([^\n]*)\n'
  if [[ ${text:0:1000} =~ ^"$mark"$live ]]; then
    text=${text:${#BASH_REMATCH[0]}}
    take_live "${BASH_REMATCH[@]:1}"
    return
  fi
  [[ $text =~ ^"$mark"(probe|ready|started)\ ([12]?)$'\n' ]] || receive_last_records
  : >"${BASH_REMATCH[1]}-$stream"
  text=${text:${#BASH_REMATCH[0]}}
  # The record `started` arrives on both streams, and names the one that carries the remaining records.
  [ "${BASH_REMATCH[2]:-$stream}" = "$stream" ] || { log_bytes ${#text} && exec cat; }
}

receive_last_records() {
  # The escape keeps the mark itself out of process lists.
  local pattern="\\x1e${mark:1}"
  end_line
  exec sed -n "
    /$pattern/! { p; b; }
    h; s/$pattern.*//; /./p
    g; s/.*$pattern//w records
    /^end /q" < <(printf %b "$text" && exec cat 2>/dev/null)
}

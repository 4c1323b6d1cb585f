# shellcheck shell=bash
# Checks JSON with sed, because a worker's host need not have jq.

# Whether standard input is one JSON value (RFC 8259) in UTF-8, with at most 32 levels. Strings are reduced
# to S and other values to V, from the inside out, until one letter is left.
is_json() {
  local next=$'[\x80-\xbf]' hex='[0-9a-fA-F]' levels='' character escape
  character=$'[^"\\\x01-\x1f\x80-\xff]|[\xc2-\xdf]'$next
  character+=$'|(\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|[\xe1-\xec\xee\xef]'"$next)$next"
  character+=$'|(\xf0[\x90-\xbf]|\xf4[\x80-\x8f]|[\xf1-\xf3]'"$next)$next$next"
  # Surrogates must come in pairs.
  escape='["\\/bfnrt]'"|u([0-9a-cefA-CEF]$hex|[dD][0-7]|[dD][89abAB]$hex{2}\\\\u[dD][c-fC-F])$hex{2}"
  for _ in {1..32}; do levels+='s/\[([SV](,[SV])*)?\]|\{(S:[SV](,S:[SV])*)?\}/V/g;'; done
  [[ $(tr '\0\nSV' '\1\rxx' | sed -E "s#\"($character|\\\\($escape))*\"#S#g
    s/true|false|null|-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?/V/g; s/[ \t\r]//g; $levels") == [SV] ]]
}

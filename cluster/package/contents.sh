# shellcheck shell=bash disable=SC2154
# Stages the files that the deb and the tar have in common. tools/package sources this file and sets its variables.

# filled FILE [NAME=VALUE…]: prints the file with each @NAME@ replaced by its value.
filled() {
  local text pair
  text=$(<"$1")
  for pair in "VERSION=$version" "DATE=$date" "MAINTAINER=$maintainer" "${@:2}"; do
    text=${text//"@${pair%%=*}@"/"${pair#*=}"}
  done
  printf '%s\n' "$text"
}

# libraries DIRECTORY: prints the path of every library that the programs in the directory load.
libraries() {
  local found
  found=$(ldd -r "${programs[@]/#/$1/}" 2>&1)
  ! grep -E 'not found|undefined symbol' <<<"$found" >&2 || fail "the programs in $1 need the missing libraries or symbols listed above"
  sed -nE 's/.* => (.*) \(0x[0-9a-f]+\)$/\1/p' <<<"$found" | sort -u
}

# Sets RPATH rather than RUNPATH, because only RPATH also applies to the libraries' own dependencies.
use_private_libraries() {
  patchelf --remove-rpath "$1"
  # shellcheck disable=SC2016  # the loader expands it
  patchelf --force-rpath --set-rpath '$ORIGIN/../lib/carillon' "$1"
}

# carry LIBRARY PREFIX: bundles a library from this machine, with the license of its Debian package.
carry() {
  local owner
  install -m 644 "$1" "$2/lib/carillon"
  owner=$(dpkg-query --search "*/$(basename "$(realpath "$1")")" 2>/dev/null | head -n 1) || true
  owner=${owner%%[:,]*}
  [ ! -f "/usr/share/doc/$owner/copyright" ] ||
    install -D -m 644 "/usr/share/doc/$owner/copyright" "$2/share/doc/carillon/libraries/$owner"
}

# carry_from_conda_forge PACKAGES PREFIX: copies each package's main library, with its license.
carry_from_conda_forge() {
  local package library terms=$2/share/doc/carillon/libraries
  for library in libgcc_s.so.1 libstdc++.so.6 libarchive.so.13 libxml2.so.16 libiconv.so.2; do
    strip --strip-unneeded -o "$2/lib/carillon/$library" "$1"/*/lib/$library
    chmod 644 "$2/lib/carillon/$library"
  done
  for package in "$1"/*; do
    {
      grep "^${package##*/} " $from/tar-libraries.txt | awk '{ print $1, $2, "(" $3 "), from conda-forge\n" }'
      find "$package" -type f -path '*/licenses/*' -print0 | sort -z | xargs -0 cat
    } >"$terms/conda-forge-${package##*/}"
  done
  # GCC's packages contain only the runtime exception, not the GPL that it refers to.
  install -m 644 /usr/share/common-licenses/GPL-3 "$terms"
}

# carry_the_rest PREFIX: bundles the remaining system libraries that the programs load, except glibc.
carry_the_rest() {
  local library all
  all=$(libraries "$1/bin")
  while read -r library; do
    [[ $library =~ /(ld-linux[^/]*|lib(c|m|dl|rt|pthread|util|resolv)\.so\.[0-9]+)$ ]] ||
      [ -e "$1/lib/carillon/${library##*/}" ] || carry "$library" "$1"
  done <<<"$all"
}

# stage_programs PREFIX
stage_programs() {
  local program library all runtime
  mkdir -p "$1/bin" "$1/lib/carillon"
  all=$(libraries "$bin")
  runtime=$(grep -E '/swift/linux/[^/]*$' <<<"$all" || true)
  [ -z "$runtime" ] || while read -r library; do
    strip --strip-unneeded --remove-section=.comment -o "$1/lib/carillon/${library##*/}" "$library"
    chmod 644 "$1/lib/carillon/${library##*/}"
  done <<<"$runtime"
  # Bundle RocksDB, because its soname changes with every release and so differs between distributions.
  carry "$(grep -E '/librocksdb\.so[^/]*$' <<<"$all")" "$1"
  for program in "${programs[@]}"; do
    strip --remove-section=.comment -o "$1/bin/$program" "$bin/$program"
    use_private_libraries "$1/bin/$program"
  done
  # failover loads this into nodes to delay their syncs.
  cc -shared -fPIC -O2 -s -D_FORTIFY_SOURCE=2 -Wl,-z,relro,-z,now -ISources/6-Lab/CSlowDisk/include \
    -o "$1/lib/carillon/libSlowDisk.so" Sources/6-Lab/CSlowDisk/*.c
  chmod 644 "$1/lib/carillon/libSlowDisk.so"
}

# stage_manual DIRECTORY: copies the manual without docs/internals, and the README as overview.md.
stage_manual() {
  cp -r docs/. "$1"
  rm -r "$1/internals"
  # The clusterd.json of existing machines names this path.
  printf 'See [Configuration](reference/configuration.md).\n' >"$1/configuration.md"
  sed '/^## Internals$/,$d' docs/README.md >"$1/README.md"
  # Links to files that are not shipped become plain text. The others become relative to the manual.
  sed -zE '
    s,!?\[([^][]*)\]\(docs/(internals|README\.md#internals)[^)]*\),\1,g
    s,\]\((docs/|#|https?://),]\x01\1,g
    s,!?\[([^][]*)\]\([^)]*\),\1,g
    s,\x01(docs/)?,(,g' README.md >"$1/overview.md"
}

# stage_documents PREFIX: generates man pages and completions with the staged programs, which proves that they run.
stage_documents() {
  local share=$1/share program notice
  local doc=$share/doc/carillon
  mkdir -p "$share"/{man/man{1,8},bash-completion/completions,zsh/site-functions} \
    "$share/fish/vendor_completions.d" "$doc"
  for program in "${programs[@]}"; do
    "$1/bin/$program" --experimental-dump-help | python3 $from/manual.py "$version" "$date" |
      gzip -9n >"$share/man/man1/$program.1.gz"
    # Bash sources this file, so it must not have a shebang line.
    "$1/bin/$program" --generate-completion-script bash |
      sed '1{/^#!/d}' >"$share/bash-completion/completions/$program"
    "$1/bin/$program" --generate-completion-script zsh >"$share/zsh/site-functions/_$program"
    "$1/bin/$program" --generate-completion-script fish >"$share/fish/vendor_completions.d/$program.fish"
  done
  filled $from/carillon-quickstart.1 | gzip -9n >"$share/man/man1/carillon-quickstart.1.gz"
  filled $from/carillon-start.8 | gzip -9n >"$share/man/man8/carillon-start.8.gz"
  filled $from/carillon-join.8 | gzip -9n >"$share/man/man8/carillon-join.8.gz"

  stage_manual "$doc"
  # The console serves the site, so it is not under share/doc, which small images omit.
  tools/manual "$share/carillon/manual"
  cp $from/debian/copyright "$doc"
  # The Apache License requires these notices to be distributed with the programs.
  for notice in "$checkouts"/*/NOTICE.txt; do
    [ ! -f "$notice" ] || { printf '==== %s\n\n' "$(basename "${notice%/*}")" && cat "$notice"; }
  done >"$doc/NOTICE"
  if [ -s "$doc/NOTICE" ]; then gzip -9n "$doc/NOTICE"; else rm "$doc/NOTICE"; fi
  printf 'carillon (%s) unstable; urgency=medium\n\n  * Built from commit %s.\n\n -- %s  %s\n' \
    "$version" "$commit" "$maintainer" "$(date -R -d "@$time")" | gzip -9n >"$doc/changelog.gz"
}

# stage_examples PREFIX: everything in cluster/ that an operator uses, and the quickstart.
stage_examples() {
  local share=$1/share/carillon
  mkdir -p "$share/tools"
  (
    cd cluster || exit
    # Copy only tracked files, because people leave keys and packages next to the Dockerfile.
    if [ -e ../.git ]; then git ls-files -z; else find . -type f -printf '%P\0'; fi |
      grep -zvE '^package/|(^|/)(\.gitignore$|__pycache__/)' | xargs -0 cp --parents -t "$share"
  )
  install -D -m 644 -t "$share/types" Sources/3-IO/Functions/Assets/carillon{-handler.d.ts,_handler.py}
  cp tools/cluster tools/kill-leader "$share/tools"
  cp tools/quickstart "$1/bin/carillon-quickstart"
}

# stage_service DIRECTORY
stage_service() {
  local unit
  mkdir -p "$1"
  for unit in "$from"/systemd/*.service; do
    filled "$unit" "HARDENING=$(<$from/systemd/hardening)" >"$1/${unit##*/}"
  done
  cp $from/{clusterd.json,service.sh,apparmor-profile,carillon-start,carillon-join} "$1"
}

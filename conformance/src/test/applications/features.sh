# Helpers for scripts to report which client features work, one line per feature. Source this file.

readonly patience_s=120

say() {
  local IFS=$'\t'
  printf '%s\n' "$*"
}

# feature NAME FUNCTION: reports that the feature works if the function succeeds, or else why it failed.
# The function runs in a subshell, so that it stops at its first failure.
feature() {
  local name=$1 errors status
  shift
  set +e
  errors=$(
    set -e
    "$@" 2>&1 >/dev/null
  )
  status=$?
  set -e
  if [[ $status == 0 ]]; then
    say ok "$name"
  else
    say error "$name" "$(tr -s '[:space:]' ' ' <<<"$errors")"
  fi
}

# same FOUND WANTED
same() {
  [[ $1 == "$2" ]] || {
    echo "found '$1', wanted '$2'" >&2
    return 1
  }
}

# eventually WANTED COMMAND…: retries until the command prints WANTED.
eventually() {
  local wanted=$1 found end=$((SECONDS + patience_s))
  shift
  until found=$("$@") && [[ $found == "$wanted" ]]; do
    ((SECONDS < end)) || same "$found" "$wanted" || return 1
  done
}

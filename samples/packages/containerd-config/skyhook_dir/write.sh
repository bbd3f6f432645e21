#!/usr/bin/env bash
# apply, upgrade and config: a drop-in, and the line of the main file that reads it.
set -euo pipefail
# shellcheck source=/dev/null
source "${STEP_ROOT:?STEP_ROOT is not set}/lib/common.sh"

configured="$(config_file drop-in.toml)"

# containerd 1.x replaces a plugin's whole section on import, so one CRI key in a drop-in would reset
# SystemdCgroup, the sandbox image and the runtimes. containerd 2 merges key by key.
if [[ ! "$(containerd --version 2> /dev/null)" =~ \ v?([2-9]|[1-9][0-9])\.[0-9] ]]; then
  activated=("$configured")
  # Adding the import also activates files that are already in the directory.
  if [[ ! -f "$MAIN" ]] || ! imports "$MAIN"; then activated+=("$FOLDER"/*.toml); fi
  for file in "${activated[@]}"; do
    if grep -qsE "^[[:space:][]*[\"']?plugins[\"']?[[:space:]]*[].=]" "$file"; then
      die "$file has plugin settings, which need containerd 2 or later on the PATH:" \
        "1.x would discard the plugin's other settings. Set them in $MAIN instead."
    fi
  done
fi

put "$DROP_IN" 0644 < "$configured"
if [[ -f "$MAIN" ]]; then
  if ! imports "$MAIN"; then
    content="$(with_imports "$MAIN")" # first, for a pipe would write what there is when this fails
    printf '%s\n' "$content" | put "$MAIN" "$(stat -c %a -- "$MAIN")"
  fi
else
  printf 'version = 2\n%s\n' "$IMPORTS" | put "$MAIN" 0644
fi

# Shared by the steps of @NAME@. Sourced, never run on its own.
#
# The agent starts each step with SKYHOOK_DIR (this package on the host) and STEP_ROOT (its
# skyhook_dir). Replaced files are backed up in $STATE so that uninstall can restore them.

FOLDER=/etc/@NAME@
STATE=/var/lib/@NAME@-package

die() {
  echo "@NAME@: $*" >&2
  exit 1
}

# config_file KEY: the path of a key of the configMap.
config_file() {
  local file="${SKYHOOK_DIR:?SKYHOOK_DIR is not set}/configmaps/$1"
  [[ -f "$file" ]] || die "config key '$1' is missing from the configMap"
  printf '%s' "$file"
}

# put NAME SOURCE: makes $FOLDER/NAME equal to SOURCE. Steps can run again at any time, so a file
# that is up to date is not rewritten.
put() {
  local target="$FOLDER/$1"
  mkdir -p -- "$STATE"
  if [[ ! -d "$FOLDER" ]]; then
    : > "$STATE/folder"
    mkdir -- "$FOLDER"
  fi
  if [[ ! -e "$STATE/$1.new" && ! -e "$STATE/$1.kept" ]]; then
    if [[ -e "$target" ]]; then
      cp -a -- "$target" "$STATE/$1.part"
      mv -- "$STATE/$1.part" "$STATE/$1.kept"
    else
      : > "$STATE/$1.new"
    fi
  fi
  if cmp -s -- "$2" "$target"; then
    echo "@NAME@: $target is up to date"
    return
  fi
  install -m 0644 -- "$2" "$target.part"
  # Keep the owner, mode, ACL and SELinux label of the file being replaced.
  [[ ! -f "$target" ]] || cp --attributes-only --preserve=all --no-preserve=timestamps -- "$target" "$target.part"
  mv -f -- "$target.part" "$target"
  echo "@NAME@: wrote $target"
}

# take_back NAME: restores the file to its state before the first put.
take_back() {
  if [[ -e "$STATE/$1.kept" ]]; then
    mv -f -- "$STATE/$1.kept" "$FOLDER/$1"
  elif [[ -e "$STATE/$1.new" ]]; then
    rm -f -- "$FOLDER/$1"
  fi
  rm -f -- "$STATE/$1.new"
}

# shellcheck shell=bash
# shellcheck disable=SC2153 # the variables are set in other files
# Drop-ins, registry mirrors and the setting "containerd": a line that they need in the main config.
#
# Other tools edit that file too, so it is never replaced with a backup. Added and replaced lines are
# marked instead.

MAIN_CONFIG=/etc/containerd/config.toml

main_config() { [[ ! -f $MAIN_CONFIG ]] || cat "$MAIN_CONFIG"; }
config_version() { sed -nE '/^\s*\[/q; s/^\s*version\s*=\s*([0-9]+).*/\1/p' "$1"; }

# Prints TOML as "table.key value" lines, without quotes in the names.
flatten() {
  awk '{ sub(/^[ \t]+/, "") }
    /^\[/ { table = $0; sub(/\].*/, "", table); gsub(/[["\047 \t]/, "", table); table = table "."; next }
    /^[^#=]+=/ { key = value = $0; sub(/=.*/, "", key); gsub(/["\047 \t]/, "", key); sub(/^[^=]*= */, "", value); print table key, value }'
}

# effective_config FILE: as containerd would load it. Without the flag, it tolerates a missing file.
effective_config() {
  local flag=()
  [[ ! -f $1 ]] || flag=(--config "$1")
  containerd "${flag[@]}" config dump 2>"$WORK/containerd-error" | flatten ||
    die "$WHERE: containerd rejects the config: $(tail -n 1 "$WORK/containerd-error")"
}

# containerd_directory imports|config_path: prints where the host's containerd looks, if anywhere.
containerd_directory() {
  if [[ $1 == imports ]]; then
    main_config | sed '/^\s*#/d' | tr -d '\n' | sed -nE "s|^[^[]*(\[[^]]*\][^[]*)*imports\s*=\s*\[[^]]*[\"'](/[^\"']+)/\*\.toml[\"'].*|\2|p"
  else
    effective_config "$MAIN_CONFIG" | sed -nE "s|^plugins\.\S+\.registry\.config_path [\"'](/[^:\"']+).*|\1|p"
  fi
}

# with_line imports|config_path DIRECTORY FILE: prints FILE with the setting.
with_line() {
  local table=io.containerd.grpc.v1.cri
  [[ $(config_version "$3") != [3-9] ]] || table=io.containerd.cri.v1.images
  [[ -s $3 ]] || say 'version = 2 # nodewright:file'
  awk -v id="$1" -v directory="$2" -v table="$table" '
    function add(line) { print line " # nodewright:" id; added = 1 }
    BEGIN { path = "config_path = \"" directory "\""; inside = id == "imports"; if (inside) add("imports = [\"" directory "/*.toml\"]") }
    /^[ \t]*\[/ { print; inside = id != "imports" && /\.registry\]/; if (inside) add(path); next }
    inside && $0 ~ "^[ \t]*" id "[ \t]*=" { print "# nodewright:" id " replaced: " $0; next }
    { print }
    END { if (!added) { add("[plugins.\"" table "\".registry]"); add(path) } }' "$3"
}

# want_directory imports|config_path DEFAULT: sets `directory`, and adds it to the candidate config.
want_directory() {
  have containerd || die "$WHERE: this host has no containerd on its PATH; remove the key"
  ! is_wanted file "$MAIN_CONFIG" || die "$WHERE: files.conf replaces $MAIN_CONFIG; put these settings there"
  directory=$(containerd_directory "$1")
  if [[ -z $directory ]]; then
    directory=$2
    require_writable "${MAIN_CONFIG%/*}" "$WHERE"
    if [[ $1 == imports ]] && grep -qE '^\s*imports\s*=\s*\[\s*([^][:space:]]|$)' "$WORK/config.toml"; then
      die "$WHERE: $MAIN_CONFIG imports other files; add \"$2/*.toml\" to its imports"
    fi
    with_line "$1" "$2" "$WORK/config.toml" >"$WORK/edited.toml"
    mv "$WORK/edited.toml" "$WORK/config.toml"
  fi
  want containerd "$1" "$directory"
}

plan_containerd() {
  local directory='' file WHERE
  main_config >"$WORK/config.toml"
  each_line mirrors.conf plan_mirror
  for file in "$CONFIG"/containerd_*.toml; do
    WHERE=${file##*/}
    is_wanted containerd imports || plan_imports
    plan_containerd_drop_in
  done
}

plan_mirror() {
  local words url lines=()
  if [[ -z $directory ]]; then
    want_directory config_path /etc/containerd/certs.d
    effective_config "$WORK/config.toml" >"$WORK/after"
    # The CRI plugin would refuse to start.
    ! grep -qE '^\S+\.registry\.(mirrors\.|configs\.\S+\.tls\.)' "$WORK/after" ||
      die "$WHERE: $MAIN_CONFIG has registry.mirrors or TLS settings, which exclude config_path; remove them first"
    grep -qE '^\S+\.registry\.config_path ./' "$WORK/after" ||
      die "$WHERE: containerd would not use config_path; give $MAIN_CONFIG \"version = 2\", or set it in the import that has the CRI plugin"
  fi
  read -ra words <<<"$1"
  for url in "${words[@]:1}"; do
    lines+=("[host.\"$url\"]" 'capabilities = ["pull", "resolve"]')
    [[ $url != *://*/v2/?* ]] || lines+=('override_path = true')
  done
  want_file "$directory/${words[0]}/hosts.toml" <<<"$(printf '%s\n' '# Managed by NodeWright.' "${lines[@]}")"
}

# The candidate config imports a copy of the other drop-ins.
plan_imports() {
  local other config
  want_directory imports /etc/containerd/conf.d
  rm -rf "$WORK/conf.d"
  mkdir "$WORK/conf.d"
  for other in "$directory"/*.toml; do [[ $other == */zz-nodewright-@("$OWNER"|"$PREDECESSOR")_* ]] || cp "$other" "$WORK/conf.d/"; done
  config=$(<"$WORK/config.toml")
  say "${config//"$directory/*.toml"/$WORK/conf.d/*.toml}" >"$WORK/config.toml"
}

plan_containerd_drop_in() {
  local file=$WORK/conf.d/${DROP_IN}_${WHERE#containerd_} version lost
  effective_config "$WORK/config.toml" >"$WORK/before"
  text "$WHERE" >"$file"
  version=$(config_version "$WORK/config.toml")
  [[ -z $version || $(config_version "$file") ]] || sed -i "1i version = $version" "$file"
  effective_config "$WORK/config.toml" >"$WORK/after"
  flatten <"$file" >"$WORK/named"
  # containerd 2 renames the plugins of an older config, so their names are not compared.
  lost=$(awk 'function bare(key) { sub(/^plugins\.io\.containerd\.(grpc\.v1\.cri|cri\.v1\.(images|runtime))\./, "cri.", key); return key }
    FILENAME ~ /named$/ { named[bare($1)]; next }
    FILENAME ~ /after$/ { kept[$0]; next }
    !($0 in kept) && $1 != "imports" && $2 !~ /^(""|\047\047|\[\]|0|false)$/ {
      for (key in named) if (index(bare($1) ".", key ".") == 1) next
      if (++count <= 3) printf "%s%s", (count > 1 ? ", " : ""), $1
    }' "$WORK/named" "$WORK/after" "$WORK/before")
  [[ -z $lost ]] || die "$WHERE: this containerd replaces whole sections, and would also reset $lost; repeat the host's settings in the drop-in"
  want_file "$directory/${file##*/}" unit:containerd.service <"$file"
}

containerd_save() { [[ ! -s $MAIN_CONFIG || -z $(tail -c 1 "$MAIN_CONFIG") ]] || write_state "$CLAIM/no-final-newline" </dev/null; }

containerd_diff() {
  local directory
  directory=$(containerd_directory "$1")
  [[ $directory ]] || say "$MAIN_CONFIG has no $1"
}

containerd_set() {
  main_config >"$WORK/current.toml"
  with_line "$1" "$2" "$WORK/current.toml" >"$WORK/edited.toml"
  replace_main_config
}

containerd_restore() {
  grep -qs "# nodewright:$1" "$MAIN_CONFIG" || return 0
  sed -e "/ # nodewright:$1\$/d" -e "s/^# nodewright:$1 replaced: //" "$MAIN_CONFIG" >"$WORK/edited.toml"
  [[ ! -e $CLAIM/no-final-newline || $(tail -c 1 "$WORK/edited.toml") ]] || truncate -s -1 "$WORK/edited.toml"
  if grep -qv ' # nodewright:file$' "$WORK/edited.toml"; then
    replace_main_config
  else
    record_loaded "$MAIN_CONFIG" unit:containerd.service
    rm "$MAIN_CONFIG"
    remove_directory "${MAIN_CONFIG%/*}"
  fi
}

replace_main_config() {
  local target
  record_loaded "$MAIN_CONFIG" unit:containerd.service
  make_directory "${MAIN_CONFIG%/*}"
  target=$(realpath "$MAIN_CONFIG")
  [[ ! -f $target ]] || cp -a "$target" "${target%/*}/.nodewright-new"
  cat "$WORK/edited.toml" >"${target%/*}/.nodewright-new"
  move_into_place "${target%/*}/.nodewright-new" "$target"
}

containerd_pending() { each_wanted containerd containerd_line_pending; }
containerd_line_pending() { ! is_running containerd.service || containerd_diff "$1"; }

# shellcheck shell=bash
# Reads the configMap according to the package's schema, whose format is in the library's README.

CONFIG=$SKYHOOK_DIR/configmaps

# text KEY: prints the value without a byte order mark or carriage returns; nothing if it is absent.
text() {
  [[ ! -f $CONFIG/$1 ]] || sed -e '1s/^\xef\xbb\xbf//' -e 's/\r$//' -e 's/\r/\n/g' -e "\$a\\" "$CONFIG/$1"
}

# each_line KEY COMMAND...: runs COMMAND... LINE for each line, without comments and extra spaces.
# WHERE has the key and the line number, for messages.
each_line() {
  [[ -f $CONFIG/$1 ]] || return 0
  local _lines _index WHERE
  mapfile -t _lines < <(text "$1" | sed -E 's/([[:blank:]]|\xc2\xa0)+/ /g; s/(^ ?[#;]| #).*//; s/^ | $//g')
  for _index in "${!_lines[@]}"; do
    WHERE="$1, line $((_index + 1))"
    [[ -z ${_lines[_index]} ]] || "${@:2}" "${_lines[_index]}"
  done
}

# value KEY DEFAULT: prints the value of a key that has one line.
value() {
  local line
  line=$(each_line "$1" say)
  say "${line:-$2}"
}

# validate_line NAME-PATTERN LINE
validate_line() {
  [[ $2 =~ ^(${schema[Line: $1]})$ ]] || die "$WHERE: \"$2\" is not valid; expected ${schema[Expected: $1]}"
  [[ ! $2 =~ ^(${schema[Forbidden: $1]:-})$ ]] || die "$WHERE: ${schema[Because: $1]}"
}

# Rejects unknown keys and malformed lines. Admission does so too, but a ConfigMap can be edited.
validate_config() {
  local field content file key name='' names=() keys=''
  local -A schema=()
  while read -r field content; do
    case $field in
      Key:) keys+=${keys:+, }$content ;;
      Name:) name=$content names+=("$content") ;;
      *) schema[$field $name]=$content ;;
    esac
  done <"$STEP_ROOT/schema"
  for file in "$CONFIG"/*; do
    key=${file##*/}
    for name in "${names[@]}"; do
      [[ $key =~ ^($name)$ ]] || continue
      [[ -z ${schema[Line: $name]:-} ]] || each_line "$key" validate_line "$name"
      continue 2
    done
    die "$key: unknown key; use $keys"
  done
}

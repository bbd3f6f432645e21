#!/bin/bash
# Usage: run.sh NAME, for one of the scripts that the file "schema" describes
#
# Runs the configMap's NAME.sh. The shared code of the other packages is not used, because it would
# change the script's environment.
set -euo pipefail
scripts=$SKYHOOK_DIR/configmaps
package=${SKYHOOK_RESOURCE_ID#*_}
# Has the digest of the apply.sh that last succeeded.
applied=/var/lib/nodewright/script/${SKYHOOK_ROOT_DIR##*/}_${package%_*}

# Scripts source each other, so all of them are converted.
for file in "$scripts"/*.sh; do
  [[ ! -f $file ]] || LC_ALL=C sed -i -e '1s/^\xef\xbb\xbf//' -e 's/\r$//' "$file"
done

has_other_interpreter() { head -n 1 "$1" | grep '^#!' | grep -qvE '\b(ba)?sh\b'; }

# A broken check would otherwise show only after its stage had changed the host.
check_syntax() {
  local name error
  for name in {apply,config,post_interrupt,uninstall}{,_check} needs_interrupt; do
    if [[ -f $scripts/$name.sh ]] && ! has_other_interpreter "$scripts/$name.sh"; then
      error=$(cd "$scripts" && bash -O extglob -n "$name.sh" 2>&1) || { echo "${error%%$'\n'*}" >&2; exit 1; }
    fi
  done
}

# A script that names sh gets bash too, as it does in NVIDIA's shellscript package.
execute() {
  local file=$scripts/$1.sh options
  if has_other_interpreter "$file"; then
    chmod +x "$file"
    exec "$file"
  fi
  options=$(sed -nE '1s/^#!.*sh\s+(-[euxE]+)\s*$/\1/p' "$file")
  exec bash ${options:+"$options"} "$file"
}

recheck() {
  local name answer=''
  for name in apply_check config_check post_interrupt_check; do
    [[ -f $scripts/$name.sh ]] || continue
    if (execute "$name"); then
      answer=${answer:-clean}
    else
      (($? < 126)) || { echo "$name.sh could not run, or was killed" >&2; exit 1; }
      printf '\n%s.sh failed\n' "$name"
      answer=drifted
    fi
  done
  [[ $answer ]] || { echo 'there is nothing to check; add apply_check.sh or config_check.sh' >&2; exit 1; }
  printf '\n%s\n' "$answer"
}

# Users cannot raise this package's version, and edits are held back while the apply stage fails.
# apply.sh therefore runs in the config stage, where an edit can change or fix it.
apply_if_changed() {
  local digest=none name
  [[ ! -f $scripts/apply.sh ]] || digest=$(sha256sum <"$scripts/apply.sh")
  [[ ! -f $applied || $(<"$applied") != "$digest" ]] || return 0
  mkdir -p "${applied%/*}"
  rm -f "$applied"
  for name in apply apply_check; do
    if [[ -f $scripts/$name.sh ]]; then
      echo "running $name.sh"
      (execute "$name")
    fi
  done
  echo "$digest" >"$applied"
}

case $1 in
  apply) exec rm -f "$applied" ;;
  apply_check) exec test ! -e "$applied" ;;
  config) check_syntax; apply_if_changed ;;
  needs_interrupt) (check_syntax) || exec echo live ;; # config will fail too, and needs no drain for that
  uninstall) rm -f "$applied" ;;
  recheck) recheck; exit ;;
esac
if [[ -f $scripts/$1.sh ]]; then
  [[ $1 == needs_interrupt ]] || echo "running $1.sh"
  execute "$1"
fi
echo "the configMap has no $1.sh"
[[ $1 != needs_interrupt ]] || echo interrupt

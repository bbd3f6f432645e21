#!/bin/bash
# Stub for grubby. Each file in /boot/entries is named after a kernel, and has its arguments.
entries=(/boot/entries/*) && default=${entries[-1]}
[[ ! -e /boot/default ]] || default=$(</boot/default)
for flag; do
  read -ra words <<<"${flag#*=}"
  case $flag in
    --default-kernel) echo "/boot/${default##*/}" ;;
    --set-default=*) echo "/boot/entries/${flag##*/}" >/boot/default ;;
    --info=*)
      [[ $flag != */* ]] || default=/boot/entries/${flag##*/}
      [[ $flag == *ALL ]] || entries=("$default")
      for entry in "${entries[@]}"; do
        printf '%s="%s"\n' kernel "/boot/${entry##*/}" args "$(<"$entry")" initrd "/boot/initramfs-${entry#*vmlinuz-}.img"
      done ;;
    --update-kernel=*) entry=/boot/entries/${flag##*/} ;;
    --remove-args=*) for word in "${words[@]}"; do sed -i -E "s/ $word( |$)/\1/" "$entry"; done ;;
    --args=*)
      for word in "${words[@]}"; do sed -i -E "s/ ${word%%=*}(=\S*)?//g" "$entry"; done
      sed -i "s/$/ ${words[*]}/" "$entry" ;;
  esac
done

#!/usr/bin/env bash
# Usage: dockerfile.sh DIR
#
# Builds both targets of the Dockerfile with buildah. For each, DIR gets its program directory, its user and
# entrypoint, and the output of one start. Needs root and Debian.
set -euo pipefail
out=$1 project=$(cd "$(dirname "$0")/../../../.." && pwd)
base=${XDG_CACHE_HOME:-$HOME/.cache}/nodewright-images/debian-13
export BUILDAH_ISOLATION=chroot

if ! hash buildah debootstrap 2>/dev/null; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends buildah debootstrap
fi
if [ ! -d "$base" ]; then
  rm -rf "$base.new"
  # shellcheck disable=SC2016 # a field of apt's
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
  unshare --mount debootstrap --variant=minbase trixie "$base.new" "$mirror"
  rm "$base.new"/var/cache/apt/archives/*.deb
  # Maven needs the CAs of this machine's proxy or mirror.
  if [ -d /usr/local/share/ca-certificates ]; then cp -RL /usr/local/share/ca-certificates "$base.new/usr/local/share"; fi
  mv "$base.new" "$base"
fi

build() { buildah --root "$out/storage" --runroot "$out/run" --storage-driver overlay "$@"; }
trap 'build rm --all' EXIT
container=$(build from scratch)
build add "$container" "$base" /
build config --env PATH=/usr/sbin:/usr/bin "$container"
build commit "$container" localhost/debian:13

for name in operator agent; do
  build build --layers --pull-never --build-arg BASE=localhost/debian:13 --target "$name" --tag "localhost/$name" "$project"
  build inspect --type image --format '{{.OCIv1.Config.User}} {{.OCIv1.Config.Entrypoint}}' "localhost/$name" >"$out/$name.config"
  container=$(build from --pull-never "localhost/$name")
  mkdir -p "$out/$name/opt/nodewright"
  cp -R "$(build mount "$container")/opt/nodewright/program" "$out/$name/opt/nodewright"
  read -ra config < <(tr -d '[]' <"$out/$name.config"; echo)
  # Without arguments or valid settings, each program stops with an error of its own.
  build run --env LOG_LEVEL=invalid "$container" -- "${config[@]:1:${#config[@]}-2}" -XX:AOTMode=on -Xlog:class+load "${config[-1]}" \
    >"$out/$name.out" 2>&1 || true
done

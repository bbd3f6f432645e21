#!/usr/bin/env bash
# Usage: sid-packages.sh CACHE ROOT PACKAGE...
#
# Unpacks packages of Debian's unstable suite, with their dependencies, into ROOT. They are downloaded once.
set -euo pipefail
root=$(realpath -m "$2")
mkdir -p "$1"
cd "$1"
if [[ $(cat packages 2>/dev/null) != "${*:3}" ]]; then
  rm -rf archives
  mkdir -p {lists,archives}/partial
  # shellcheck disable=SC2016 # a field of apt's
  echo "deb $(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p) sid main" >sources.list
  apt=(apt-get --quiet --yes -o "Dir::Etc::sourcelist=$PWD/sources.list" -o Dir::Etc::sourceparts=- -o "Dir::State=$PWD"
    -o Dir::State::status=/dev/null -o "Dir::Cache=$PWD" -o APT::Sandbox::User= -o Debug::NoLocking=1)
  "${apt[@]}" update
  "${apt[@]}" --download-only --no-install-recommends install "${@:3}"
  echo "${*:3}" >packages
fi
mkdir -p "$root"
for file in archives/*.deb; do dpkg-deb --fsys-tarfile "$file" | tar -x --keep-directory-symlink -C "$root"; done

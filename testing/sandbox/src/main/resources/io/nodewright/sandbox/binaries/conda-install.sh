#!/usr/bin/env bash
# Installs one pinned conda-forge package into the user's cache and prints its prefix.
# Both ./nodewright and the sandbox run this script.
#
# Usage: conda-install.sh [--check] PACKAGE [VERSION]
# --check only tests whether the package is installed or can be.
# Exit status 3: there is neither a conda client nor Python with pip, or the platform has no pins.
set -euo pipefail

# Package, version, build and SHA-256 on linux-64.
PINS='
actionlint 1.7.12 h8bc977c_0 1fff5ee0d83045ef90104ca83f52b4c44feb4ab2036fc7903fe9733f50721209
argocd-cli 3.4.3 ha770c72_0 168a21319ac98dd1275f133484d08936e771acf57e2de4f2eea80fae611d4fe4
cosign 3.0.4 ha1ccbab_0 047e710de2ebe65c847d811f9f9d8cc39fec1ecca160ef2d38522bd5e825793b
etcd 3.4.16 ha8f183a_0 0ecaf7feef2caa0eb0d9f7fb5054c40a54d269167020ec870f8697617361e8a4
go 1.26.3 h1a1113d_0 79ca91d63d14f0eb151a6e3e199b880e277e8485083f7001321b6c3178f877da
kubernetes-client 1.30.3 haa56f51_0 88b0ac855600f255ae60a4c58a11ceee2258e520e3f9d2a90dead86ffe89f1a5
kubernetes-client 1.31.4 h6d84b8b_0 88cc0f8eec6115f9139d5d30ebad3f3e1c67480bb327ace3e45e1853258b5a56
kubernetes-client 1.32.3 h6d84b8b_0 387729132844fb0c71fce73adeb1502a05d52b1ec94299d3794b7d842e96cc0c
kubernetes-client 1.33.4 hc050d84_0 70e226ee1a834aa3d9d7010cdeebc5f51f52b0c370fb34e62a8ff1c8b4af32a1
kubernetes-client 1.34.3 h6950dcc_0 1d64241b9bc5bd6513094543b98e19ce80918b9df392cee6e001aebaafadcc8e
kubernetes-helm 3.19.0 h519d9b9_0 fe3c66055645592d83f85603ad03392cb1df5fa205786f6b3dd5e8548009a899
kubernetes-helm 4.2.0 h519d9b9_0 3ffe57d53a8e727ac8c896efad0c2cd334bda2aa9d79332a0b63beccbbff693b
kubernetes-node 1.33.4 hc050d84_0 9b18045f00f969cfd1691a7744bdd536e531c80b01178b73fadfc3fc181cb8aa
kubernetes-node 1.34.3 h6950dcc_0 d1f62e267993e810823d9feecd9937b0295115d285a703e345630a9df4131c16
kubernetes-server 1.30.3 haa56f51_0 f56586392571c56af013cdf364167ae8dc7d7ab93acc06bab90d5133f62a60f6
kubernetes-server 1.31.4 h6d84b8b_0 ff4ff75dcfa1b8642d89129c31eca5b10898364553d1e4a8815766a5e8a636f8
kubernetes-server 1.32.3 h6d84b8b_0 2eef4c59ad4505b7b42c3e5aff72bb62fffa1d1c58f8ed8c90a339ff5f58cf6d
kubernetes-server 1.33.4 hc050d84_0 a961963d4f91b4763933e3ca79fe67572a9a3a3826b1dfea4e159d0aca2f4cb9
kubernetes-server 1.34.3 h6950dcc_0 631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907
maven 3.9.11 ha770c72_0 69129d0f8a9941fd2df1558a6eef624b9109d8198a6b0ec15152bc4ede7e17f7
openjdk 25.0.2 h1602c4f_26 703aa71462f1b7b8804e1ba6f2663073c47808c693e8a912eb0ce3191ebe90fb
prometheus 2.34.0 ha8f183a_0 8fa3d0b91d722c2e98ce9f74f497f9e5a7134f60cd9454766a84bd887b948954
redis-server 8.8.0 h9a70dda_0 5b3e688329464e616cb933e24486ddb267390a742d37a4a72be98ddf586f51a7
shellcheck 0.11.0 ha770c72_1 09335c4ce927c3c47ffbe4f13c18b21cc0bf7b661dba8f7caba699f9e9f26bf3
'

# Without a conda client, the conda organization's library installs the packages.
RATTLER_VERSION=0.28.0
RATTLER_SHA256=4f4ab1d34d5394e7ce130a86e59009c95ace4f5757d9c3af04de1351bcea47eb

die() {
  printf 'nodewright: %s\n' "$*" >&2
  exit 1
}

check=
if [ "$1" = --check ]; then check=yes && shift; fi
pin=$(grep -m1 "^$1 ${2:+$2 }" <<<"$PINS") || die "no pinned conda package matches: $*"
read -r package version build sha256 <<<"$pin"
cache=${XDG_CACHE_HOME:-$HOME/.cache}/nodewright/conda
prefix=$cache/$package-$version

# Only the JDK and Redis need shared libraries. Maven's dependencies would add a second JDK.
no_deps=--no-deps
case $package in openjdk | redis-server) no_deps= ;; esac

# Shell integrations define the clients as functions and export these variables.
find_client() {
  local name
  for name in micromamba mamba conda "${MAMBA_EXE:-}" "${CONDA_EXE:-}"; do
    # A shim of pyenv can be on the PATH without a client behind it.
    if name=$(type -P "$name") && "$name" --version >/dev/null 2>&1; then
      echo "$name"
      return
    fi
  done
  return 1
}

# The first on the PATH may be too old, or a virtual environment without pip.
find_python() {
  local candidate
  while IFS= read -r candidate; do
    if (cd / && "$candidate" -c 'import pip, sys; sys.exit(sys.version_info < (3, 10))' 2>/dev/null); then
      echo "$candidate"
      return
    fi
  done < <(type -aP python3 python python3.{15..10})
  return 1
}

create_with_client() {
  # By default the clients keep their downloads, and a list of environments, in the home directory.
  CONDA_PKGS_DIRS=${CONDA_PKGS_DIRS:-$cache/pkgs} CONDA_REGISTER_ENVS=false "$client" create --yes --prefix "$prefix" \
    --override-channels --channel conda-forge ${no_deps:+"$no_deps"} "$package=$version=$build"
}

create_with_rattler() (
  local library=$cache/py-rattler-$RATTLER_VERSION
  cd / # Python imports from the working directory, and pyenv chooses a version by it
  if [ ! -d "$library" ]; then
    rm -rf "$library.new"
    echo "py-rattler==$RATTLER_VERSION --hash=sha256:$RATTLER_SHA256" >"$library.txt"
    # The user's index and proxy apply, but not the settings that conflict with --target.
    PIP_REQUIRE_VIRTUALENV=false "$python" -m pip install --no-user --prefix '' --no-input --no-cache-dir --no-deps \
      --only-binary :all: --require-hashes --requirement "$library.txt" --target "$library.new" || exit
    mv "$library.new" "$library"
  fi
  "$python" -I - "$library" "$cache/rattler" "$prefix" "$package ==$version $build" "$no_deps" <<'PYTHON'
import asyncio, os, pathlib, sys

library, cache, prefix, spec, no_deps = sys.argv[1:]
sys.path.insert(0, library)
import rattler

async def create():
    alias = os.environ.get("CONDA_CHANNEL_ALIAS", "").rstrip("/")
    channels = [alias + "/conda-forge" if alias else "conda-forge"]
    platforms = ["linux-64", "noarch"]
    client = rattler.Client.default_client()
    gateway = rattler.Gateway(pathlib.Path(cache, "index"), client=client)
    if no_deps:
        records = sum(await gateway.query(channels, platforms, [spec], recursive=False), [])
    else:
        machine = rattler.VirtualPackage.detect()
        records = await rattler.solve(channels, [spec], gateway, platforms, virtual_packages=machine)
    if not records:
        raise LookupError("the channel has no " + spec)
    await rattler.install(records, prefix, pathlib.Path(cache, "pkgs"), show_progress=False, client=client)

# The library's threads can outlive the interpreter and crash it, so skip its shutdown.
try:
    asyncio.run(create())
except Exception as error:
    print(error, file=sys.stderr, flush=True)
    os._exit(1)
os._exit(0)
PYTHON
)

install() {
  local create=create_with_client
  [ -n "$client" ] || create=create_with_rattler
  printf 'nodewright: installing %s %s from conda-forge\n' "$package" "$version" >&2
  rm -rf "$prefix"
  if ! "$create" >"$prefix.log" 2>&1; then
    printf '%s\n' "$(tail -n 10 "$prefix.log")" >&2
    die "${client:-$python} could not install $package $version; correct the error above, check the network and the free disk space," \
      "and try again (log: $prefix.log)"
  fi
  # The client checks the download against the channel's index; this checks the index against the pin.
  if ! grep -qs "\"sha256\": *\"$sha256\"" "$prefix/conda-meta/$package-$version-$build.json"; then
    rm -rf "$prefix"
    die "$package $version does not have the pinned SHA-256 $sha256 and was removed; check your conda mirror"
  fi
  touch "$prefix/.verified"
}

if [ ! -f "$prefix/.verified" ]; then
  [ "$(uname -sm)" = 'Linux x86_64' ] || exit 3
  client=$(find_client) || python=$(find_python) || exit 3
  [ -z "$check" ] || exit 0
  mkdir -p "$cache"
  exec 9>"$cache/.lock"
  flock 9
  [ -f "$prefix/.verified" ] || install
fi
echo "$prefix"

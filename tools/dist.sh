#!/usr/bin/env bash
# Builds the archives of kubectl-nodewright for this platform; ./nodewright dist calls it.
#
#   dist/kubectl-nodewright-<platform>/          bin, lib and a Java runtime, with an AOT cache
#   dist/kubectl-nodewright-<platform>.tar.gz    the same; nothing else has to be installed
#   dist/kubectl-nodewright-any.tar.gz           without the runtime, for any JDK 25
#   dist/nodewright.yaml                         the Krew manifest, for Linux and macOS
#
# NODEWRIGHT_RELEASE_URL is the URL of the directory where the archives will be published.
set -euo pipefail

ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
CLI=$ROOT/apps/cli
DIST=$ROOT/dist
# Listed for jlink, because the jars have no module descriptors.
MODULES=java.base,java.logging,java.naming,java.net.http,java.xml,jdk.crypto.ec,jdk.httpserver,jdk.unsupported

case $(uname -s) in Linux) os=linux ;; Darwin) os=darwin ;; *) echo "dist: no archive for $(uname -s)" >&2; exit 1 ;; esac
case $(uname -m) in x86_64) arch=amd64 ;; aarch64 | arm64) arch=arm64 ;; *) echo "dist: no archive for $(uname -m)" >&2; exit 1 ;; esac
platform=$os-$arch
home=$DIST/kubectl-nodewright-$platform

# one_jar FILE: all classes in one jar: the launcher opens one file, and the archive can be moved.
one_jar() {
  local work jar
  work=$(mktemp -d)
  for jar in "$CLI"/target/lib/*.jar "$CLI"/target/nodewright-cli-*.jar; do
    case $jar in *-tests.jar | *-sources.jar) continue ;; esac
    (cd "$work" && "$JAVA_HOME/bin/jar" xf "$jar")
  done
  # Java would search these unused security providers for each algorithm that the runtime omits.
  rm -rf "$work"/META-INF/services/java.security.Provider "$work"/META-INF/*.SF "$work"/META-INF/*.RSA "$work"/META-INF/*.DSA "$work"/META-INF/maven \
    "$work"/module-info.class "$work"/META-INF/versions/*/module-info.class
  find "$work" -exec touch -h -d 2026-01-01T00:00:00Z {} + 2>/dev/null || true
  printf 'Multi-Release: true\n' >"$work/.manifest"
  (cd "$work" && "$JAVA_HOME/bin/jar" --create --file "$1" --manifest .manifest --date 2026-01-01T00:00:00Z ./*)
  # The AOT cache records this time, and the launcher restores it.
  TZ=UTC touch -t 202601010000 "$1"
  rm -rf "$work"
}

scripts() {
  mkdir -p "$1/bin"
  cp "$CLI"/src/main/launcher/* "$1/bin/"
  ln -sfn kubectl-nodewright "$1/bin/kubectl-skyhook"
  cp -R "$ROOT/LICENSE" "$ROOT/schemas" "$1/"
}

# Creates the AOT cache by running the usual commands against a fake API server.
train() {
  local jar=$home/lib/kubectl-nodewright.jar images=$ROOT/packaging/images/target folder
  folder=$(mktemp -d)
  echo '{apiVersion: nodewright.nvidia.com/v1alpha1, kind: NodeWright, metadata: {name: tune}}' >"$folder/tune.yaml"
  "$JAVA_HOME/bin/java" -cp "$images/*:$images/lib/*" io.nodewright.images.program.PluginTraining \
    "$home/runtime/bin/java" -Xlog:disable -Xlog:all=off \
    -XX:AOTCacheOutput="$home/lib/kubectl-nodewright.aot" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms96m -Xmn64m -Xmx192m \
    -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching \
    -XX:-UsePerfData --enable-native-access=ALL-UNNAMED -cp "$jar" io.nodewright.cli.StartTraining \
    version --client-only ';' --help ';' node status ';' node list --nodewright tune -o json ';' \
    package status grub --nodewright tune -o yaml ';' version -n nodewright ';' explain tune ';' __complete node st ';' \
    __complete explain t ';' reset tune --dry-run ';' pause tune --dry-run ';' plan -f "$folder/tune.yaml" ||
    echo 'dist: could not create the AOT cache, so the plugin will start more slowly' >&2
  rm -rf "$folder"
}

# Platforms without an archive of their own get the one that needs an installed Java.
manifest() {
  local each name
  cat <<YAML
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: nodewright
spec:
  version: v$VERSION
  shortDescription: Inspect and manage NodeWright rollouts
  description: |
    Shows the state of NodeWright packages on each node and explains why a node is waiting.
    Pauses, resets and reruns rollouts, and builds and tests packages.
  caveats: |
    $1
  platforms:
YAML
  for each in {linux,darwin}-{amd64,arm64}; do
    name=kubectl-nodewright-$each
    [ -f "$DIST/$name.tar.gz" ] || name=kubectl-nodewright-any
    cat <<YAML
  - selector:
      matchLabels: {os: ${each%-*}, arch: ${each#*-}}
    uri: ${NODEWRIGHT_RELEASE_URL:+${NODEWRIGHT_RELEASE_URL%/}/}$name.tar.gz
    sha256: $(sha256sum "$DIST/$name.tar.gz" | cut -d' ' -f1)
    bin: $name/bin/kubectl-nodewright
YAML
  done
}

# archive DIRECTORY: Krew extracts only files and directories, so links are replaced by copies.
archive() {
  cp -RLp "$1" "$1.copy"
  rm -rf "$1"
  mv "$1.copy" "$1"
  tar -C "$DIST" -czf "$1.tar.gz" "${1##*/}"
}

any=$DIST/kubectl-nodewright-any
rm -rf "$home"{,.copy} "$any"{,.copy} "$DIST"/*.tar.gz "$DIST/nodewright.yaml"
mkdir -p "$any/lib"
one_jar "$any/lib/kubectl-nodewright.jar"
scripts "$any"
archive "$any"
if [[ ! -d $JAVA_HOME/jmods && $(LC_ALL=C "$JAVA_HOME/bin/jlink" --help) != *'run-time image enabled'* ]]; then
  echo "dist: this JDK cannot link a runtime, so only ${any##*/}.tar.gz was built." \
    'For the self-contained archive, set JAVA_HOME to Temurin 25.' >&2
  manifest 'The plugin needs Java 25 on the PATH or in JAVA_HOME.' >"$DIST/nodewright.yaml"
  echo "$any/bin/kubectl-nodewright"
  exit
fi
cp -Rp "$any" "$home"
"$JAVA_HOME/bin/jlink" --add-modules "$MODULES" --strip-java-debug-attributes --no-header-files --no-man-pages \
  --output "$home/runtime"
train
archive "$home"
manifest "Except on $os/$arch, the plugin needs Java 25 on the PATH or in JAVA_HOME." >"$DIST/nodewright.yaml"
[ -n "${NODEWRIGHT_RELEASE_URL:-}" ] ||
  echo 'dist: NODEWRIGHT_RELEASE_URL is not set, so the Krew manifest works only with --archive.' >&2
echo "$home/bin/kubectl-nodewright"

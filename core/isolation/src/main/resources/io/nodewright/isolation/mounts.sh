# shellcheck shell=bash
# The mounts of an isolated host. IsolationScripts puts this file in front of the scripts that use it.

# show SOURCE TARGET: bind-mounts a file or directory of this machine, and the mounts below it,
# read-only. A mount that the user cannot reach keeps its options.
show() {
  local mount
  if [ -d "$1" ]; then
    mkdir -p "$2"
  else
    mkdir -p "${2%/*}"
    : >"$2"
  fi
  mount --rbind "$1" "$2"
  findmnt --submounts --raw --noheadings --output TARGET --mountpoint "$2" | while read -r mount; do
    printf -v mount %b "$mount"
    [ ! -e "$mount" ] || mount -o remount,bind,ro "$mount"
  done
}

# mount_usr DIRECTORY XATTR: makes this machine's /usr writable in DIRECTORY/host, and keeps the changes
# in DIRECTORY/usr/upper. XATTR is an extra overlay mount option with a leading comma, or empty.
mount_usr() (
  cd "$1" || exit # mount options cannot contain commas or colons, so their paths are relative
  shopt -s dotglob nullglob
  # Without root, overlayfs cannot copy up the real root user's directories, so create the usual ones.
  if [ ! -O /usr ] && [ ! -d usr/work ]; then
    { find /usr /usr/local /usr/lib/{systemd,udev} -maxdepth 2 -type d -print0 2>/dev/null || true; } |
      sed -z 's|^/usr|usr/upper|' | xargs -0 mkdir -p
  fi
  mkdir -p usr/upper/local/sbin host/usr
  show /usr "$1/host/run/sandbox/usr"
  overlay_usr '' "$2"
)

# overlay_usr PATH XATTR: mounts /usr/PATH in the host.
overlay_usr() {
  local path=$1 xattr=$2 entry links=() files=()
  mkdir -p "usr/upper$path" "usr/work$path"
  if ! grep -qF " /usr${path// /\\040}/" /proc/self/mounts; then
    # Some file systems, such as FAT, cannot be a layer.
    mount -t overlay overlay "host/usr$path" \
      -o "lowerdir=/usr$path,upperdir=usr/upper$path,workdir=usr/work$path$xattr" ||
      show "/usr$path" "$PWD/host/usr$path"
    return
  fi
  # A user namespace cannot overlay a directory that has mounts below it, as /usr has on WSL.
  mount --bind "usr/upper$path" "host/usr$path"
  for entry in "/usr$path"/*; do
    if [[ -L host$entry || (-e host$entry && ! -d host$entry) ]]; then
      continue # from a seed or an earlier boot
    elif [ -L "$entry" ]; then
      links+=("$entry")
    elif [ -d "$entry" ]; then
      overlay_usr "${entry#/usr}" "$xattr"
    else
      files+=("/run/sandbox$entry")
    fi
  done
  ((${#links[@]} == 0)) || cp -P -t "host/usr$path" "${links[@]}"
  ((${#files[@]} == 0)) || ln -s -t "host/usr$path" "${files[@]}"
}

# mount_devices ROOT: exposes only harmless devices. Writes to /dev/kmsg are discarded.
mount_devices() {
  local name
  mkdir -p "$1/dev"
  mount -t tmpfs -o mode=755 tmpfs "$1/dev"
  for name in null zero full random urandom tty kmsg:null; do
    : >"$1/dev/${name%:*}"
    mount --bind "/dev/${name#*:}" "$1/dev/${name%:*}"
  done
  mkdir "$1/dev/pts" "$1/dev/shm"
  mount -t devpts -o newinstance,ptmxmode=0666,mode=620 devpts "$1/dev/pts" || true
  mount -t tmpfs -o mode=1777 tmpfs "$1/dev/shm"
  ln -s pts/ptmx "$1/dev/ptmx"
  ln -s /proc/self/fd "$1/dev/fd"
  for name in stdin:0 stdout:1 stderr:2; do ln -s "/proc/self/fd/${name#*:}" "$1/dev/${name%:*}"; done
}

# enter_root ROOT: makes that mount the root directory, and detaches this machine's file systems.
enter_root() {
  cd "$1" || exit
  mkdir -p run/old-root
  pivot_root . run/old-root
  cd /
  umount --lazy /run/old-root
  rmdir /run/old-root
}

# shellcheck shell=bash disable=SC2034
# The constants and functions that the lab's scripts share.
set -euo pipefail
shopt -s nullglob
umask 022

LAB=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$LAB/env"
PATH=$PATH:/usr/sbin:/sbin
STATE=$LAB_CACHE/state
LOGS=$STATE/log
PKI=$STATE/pki
IMAGES=$LAB_CACHE/images
UNPACKED_IMAGES=$IMAGES/containerd
LAYERS=$LAB_CACHE/layers

# The name of the control plane's network namespace and of the parent cgroup, and the prefix of the nodes' network namespaces.
LAB_NAME=kafka-k3s-lab
CONTROL_PLANE_IP=10.89.0.1
API_PORT_ON_HOST=16444
IN_LAB_NETWORK=(nsenter "--net=/run/netns/$LAB_NAME")

# The file systems of a node: one has the persistent volumes, and the other the emptyDir volumes.
VOLUMES_MOUNT=/var/lib/rancher/k3s
KUBELET_MOUNT=/var/lib/kubelet
# The block device of the volumes is a file in this file system, so freezing it makes the device hang.
DEVICE_MOUNT=/var/lib/volumes-device

fail() {
  echo "lab: $*" >&2
  exit 1
}

# Prints the first comment of the calling script, and exits.
usage() {
  sed -n '2,/^[^#]/s/^# \?//p' "$0" >&2
  exit 2
}

node_ip() { echo "10.89.0.1$1"; }

# Prints 1 if node 1 is the only K3s server, and 3 if the control plane survives the loss of any node.
server_count() { cat "$STATE/servers" 2>/dev/null || echo 1; }

# wait_until <description> <command...>
wait_until() {
  local description=$1 deadline=$((SECONDS + 600))
  shift
  until "$@" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || fail "timed out waiting until $description. The logs are in $LOGS"
    sleep 1
  done
}

# Prints a pid with its start time and the boot id, so that a stale pid file cannot match another process.
# Prints nothing if the process has exited.
process_identity() {
  sed 's/.*) //' "/proc/$1/stat" 2>/dev/null |
    awk -v pid="$1" -v boot="$(cat /proc/sys/kernel/random/boot_id)" '$1 != "Z" {print pid, $20, boot}' || true
}

has_exited() { [ -z "$(process_identity "$1")" ]; }

daemon_pid() { cut -d' ' -f1 "$STATE/$1.pid"; }

is_running() {
  [ -s "$STATE/$1.pid" ] && [ "$(process_identity "$(daemon_pid "$1")")" = "$(cat "$STATE/$1.pid")" ]
}

# start_daemon <name> <command...>
start_daemon() {
  local name=$1
  shift
  if is_running "$name"; then return; fi
  setsid "$@" >>"$LOGS/$name.log" 2>&1 </dev/null &
  process_identity $! >"$STATE/$name.pid"
  disown
}

# Kills a daemon with its process group.
kill_daemon() {
  local pid
  if is_running "$1"; then
    pid=$(daemon_pid "$1")
    kill -KILL -- "-$pid" || true
    wait_until "$1 has exited" has_exited "$pid"
  fi
  rm -f "$STATE/$1.pid"
}

# Prints the numbers of the running nodes.
running_nodes() {
  local number
  for number in {1..9}; do
    if is_running "node-$number"; then echo "$number"; fi
  done
}

# Prints the bytes that the loop device of a running node's volumes has read. The counter includes the earlier users of the device.
bytes_read_by_device() {
  local sectors
  read -r _ _ sectors _ <"/sys/dev/block/$(<"$STATE/$1/volumes-device")/stat"
  echo $((sectors * 512))
}

# install_conda_packages <directory in the cache> <package...>
# Starts over if an earlier installation was interrupted or had other packages.
install_conda_packages() {
  local prefix=$LAB_CACHE/$1
  shift
  if [ "$(cat "$prefix/installed" 2>/dev/null)" = "$*" ]; then return; fi
  rm -rf "$prefix"
  micromamba create -y -q -p "$prefix" --override-channels -c conda-forge "$@"
  echo "$*" >"$prefix/installed"
}

# issue_certificate <name> <subject> [extension]
# Writes a key, a certificate and a kubeconfig to $PKI, unless they exist.
issue_certificate() {
  local file=$PKI/$1
  if [ -s "$file.conf" ]; then return; fi
  openssl req -newkey rsa:2048 -nodes -keyout "$file.key" -out "$file.csr" -subj "$2" 2>>"$LOGS/openssl.log"
  openssl x509 -req -in "$file.csr" -CA "$PKI/ca.crt" -CAkey "$PKI/ca.key" -CAcreateserial -out "$file.crt" -days 3650 \
    -extfile <(echo "${3:-extendedKeyUsage=clientAuth}") 2>>"$LOGS/openssl.log"
  cat >"$file.conf" <<YAML
apiVersion: v1
kind: Config
clusters: [{name: lab, cluster: {server: "https://$CONTROL_PLANE_IP:6443", certificate-authority-data: $(base64 -w0 "$PKI/ca.crt")}}]
users: [{name: $1, user: {client-certificate-data: $(base64 -w0 "$file.crt"), client-key-data: $(base64 -w0 "$file.key")}}]
contexts: [{name: lab, context: {cluster: lab, user: $1}}]
current-context: lab
YAML
}

[ "$(id -u)" = 0 ] || fail 'this script must run as root'

# Deletes a cgroup and its children, unless they have processes.
delete_cgroups() { find /sys/fs/cgroup/*/"${1:?}" -depth -type d -exec rmdir {} + 2>/dev/null || true; }

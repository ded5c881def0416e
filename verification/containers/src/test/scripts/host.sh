#!/usr/bin/env bash
# Runs a script on a host that is made of namespaces, until the input ends: host.sh SCRIPT
# The host has one address and no route beyond it. Its processes, mounts and control groups end with it.
set -euo pipefail
scripts=$(dirname "$0")

# Prints each hierarchy of control groups: its controllers, its folder, and the group of this process.
hierarchies() {
  local controllers group
  while IFS=: read -r _ controllers group; do
    [ -z "$controllers" ] || echo "$controllers /sys/fs/cgroup/${controllers#name=} $group"
  done </proc/self/cgroup
}

# The containers' groups go below those of the caller, whose limits therefore still apply.
enter() {
  local folder group setting
  groups=()
  while read -r _ folder group; do
    [ -d "$folder$group" ] || continue
    mkdir "$folder$group/memberlist-$$"
    groups+=("$folder$group/memberlist-$$")
    for setting in cpuset.{cpus,mems}; do
      [ ! -f "$folder$group/$setting" ] || cat "$folder$group/$setting" >"${groups[-1]}/$setting"
    done
  done < <(hierarchies)
  trap 'find "${groups[@]}" -depth -type d -delete' EXIT
  # Ctrl-C ends the caller and with it the input. The groups can be removed only after that.
  trap '' INT
  (
    for group in "${groups[@]}"; do
      echo 0 >"$group/cgroup.procs"
    done
    exec unshare --net --mount --uts --ipc --cgroup --pid --fork --kill-child --mount-proc tini-static -- bash "$0" "$1"
  )
}

mount_control_groups() {
  local controllers folder
  mount -t sysfs none /sys
  mount -t tmpfs none /sys/fs/cgroup
  while read -r controllers folder _; do
    mkdir "$folder"
    mount -t cgroup -o "${controllers/#name=/none,name=}" cgroup "$folder"
  done < <(hierarchies)
}

# The engines write to these folders, and would change settings of the kernel that no namespace separates.
protect_the_machine() {
  local folder setting
  mount -t tmpfs none /run
  for folder in /etc /opt /usr/libexec /var/lib /var/log; do
    mkdir -p "/run/changes$folder"/{upper,work}
    mount -t overlay -o "lowerdir=$folder,upperdir=/run/changes$folder/upper,workdir=/run/changes$folder/work" overlay "$folder"
  done
  mount --bind /proc/sys/net /proc/sys/net
  mount --rbind /proc/sys /proc/sys
  mount -o remount,bind,ro /proc/sys
  # The kubelet does not start unless it reads these values.
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    echo "${setting#*=}" >"/run/changes/${setting//\//.}"
    mount --bind "/run/changes/${setting//\//.}" "/proc/sys/${setting%=*}"
  done
}

connect() {
  hostname host
  ip link set lo up
  ip link add eth0 up type bridge
  ip address add "$ADDRESS/24" dev eth0
  rm -f /etc/{hosts,resolv.conf}
  printf '127.0.0.1 localhost\n%s host\n' "$ADDRESS" >/etc/hosts
  echo "nameserver $ADDRESS" >/etc/resolv.conf
}

# On the host, this script runs again, as its second process.
if [ $$ != 2 ]; then
  enter "$1"
  exit
fi
mount_control_groups
protect_the_machine
mount --make-rshared /
connect
{ bash -eu "$scripts/$1" && echo "The host is ready" || echo "The host has failed"; } </dev/null &
cat >/dev/null

# shellcheck shell=bash
# Machines for checks, made of Linux namespaces. Machine N has the address 10.0.0.N and the root directory $scratch/N.
#
# Reading this file starts the calling script again with a network, mounts and processes of its own. So the script can use any
# port, and leaves nothing behind. The caller defines fail.
if [ $$ -ne 1 ]; then
    cgroup=$(findmnt -n -t cgroup2 -o TARGET | head -n 1 || true)
    if [ -z "$cgroup" ] || ! unshare --mount --net --pid --fork true \
        || ! cgroup=$(mktemp -d "$cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)/suanpan-XXXXXX"); then
        echo "FAILED $0 needs root, namespaces and cgroup2"
        exit 1
    fi
    scratch=$(mktemp -d)
    export scratch cgroup
    trap 'rm -rf "$scratch"; find "$cgroup" -depth -type d -delete' EXIT
    timeout --foreground -s KILL 25m unshare --mount --net --pid --kill-child --mount-proc "$0" "$@" < /dev/null
    exit
fi
trap 'exit 130' INT TERM
mount -t tmpfs run /run
ip link set lo up
ip link add switch up type bridge
ip address add 10.0.0.254/24 dev switch

passed() {
    echo "ok     $1, after $SECONDS s"
}

# Runs a command until it succeeds, for five minutes at most.
await() {
    local end=$((SECONDS + 300))
    until "$@" > "$scratch/awaited" 2>&1; do
        [ $SECONDS -lt $end ] || fail "not within five minutes: $* $(cat "$scratch/awaited")"
        sleep 0.2
    done
}

# connect N: creates the network namespace mN, unless it exists.
connect() {
    [ ! -e "/run/netns/m$1" ] || return 0
    ip netns add "m$1"
    ip link add "port$1" up master switch type veth peer name eth0 netns "m$1"
    ip -n "m$1" -batch - <<< "address add 10.0.0.$1/24 dev eth0
link set eth0 up
link set lo up"
}

# boot N: starts a new machine with systemd and with this machine's /usr, but without Java.
boot() {
    local root=$scratch/$1
    connect "$1"
    mkdir -p "$cgroup/$1" "$root"/{backup,dev,etc/ssl,etc/systemd/system,opt,proc,root,run,sys,usr,var/lib}
    mkdir -m 1777 "$root"/{tmp,var/tmp}
    ln -s usr/{bin,lib,lib64,sbin} "$root"
    cp -a /etc/{alternatives,ld.so.cache,login.defs,os-release} "$root/etc"
    cp /etc/ssl/openssl.cnf "$root/etc/ssl"
    echo root:x:0:0::/root:/bin/bash > "$root/etc/passwd"
    echo root:x:0: > "$root/etc/group"
    echo "127.0.0.1 localhost $HOSTNAME" > "$root/etc/hosts"
    tr -d - < /proc/sys/kernel/random/uuid > "$root/etc/machine-id"
    # Only the log is started: the other services of a boot would change the kernel that all machines share.
    mkdir "$root/etc/systemd/system/sysinit.target.wants"
    for unit in /usr/lib/systemd/system/sysinit.target.wants/*; do
        [[ $unit == *journald* ]] || ln -s /dev/null "$root/etc/systemd/system/sysinit.target.wants/${unit##*/}"
    done
    ln -s /dev/null "$root/etc/systemd/system/local-fs.target"
    (
        nsenter "--net=/run/netns/m$1" unshare --mount --pid --ipc --uts --fork \
            bash -ec "$(declare -f init); init $root $cgroup/$1" > "$root.log" 2>&1 &
        echo $! > "$root.pid"
    )
    await on "$1" systemctl is-active sysinit.target
}

# init ROOT CGROUP: first process of a machine.
init() {
    mount --bind "$1" "$1"
    cd "$1" || exit
    mount --bind -o ro /usr usr
    mount -t tmpfs no-java usr/lib/jvm
    for directory in usr/local dev run sys; do
        mount -t tmpfs -o mode=755 empty $directory
    done
    mkdir -p dev/pts usr/local/bin sys/fs/cgroup
    cp -a /dev/{null,zero,full,random,urandom,tty} dev
    mount -t devpts terminals dev/pts
    ln -s /proc/self/fd pts/ptmx dev
    echo 0 > "$2/cgroup.procs"
    mount --bind "$2" sys/fs/cgroup
    mount -o remount,ro sys
    mount -t proc proc proc
    mount --bind -o ro proc/sys proc/sys
    pivot_root . .
    umount -l .
    exec env -i container=other unshare --cgroup \
        setpriv --bounding-set -sys_time,-sys_module,-sys_boot /lib/systemd/systemd --unit=sysinit.target
}

# on N [VARIABLE=VALUE...] COMMAND...: runs a command as root on a machine.
on() {
    nsenter --all --target "$(pgrep -P "$(cat "$scratch/$1.pid")")" \
        env -i -C /root PATH=/usr/local/bin:/usr/sbin:/usr/bin "${@:2}"
}

# destroy N: kills all processes of a machine, and deletes its disk.
destroy() {
    echo 1 > "$cgroup/$1/cgroup.kill"
    await find "$cgroup/$1" -depth -type d -delete
    rm -rf "${scratch:?}/$1"
}

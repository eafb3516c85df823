# shellcheck shell=bash disable=SC2034,SC2154 # the caller sets what this needs, and uses what this sets
# A virtual machine and its registry, in a network namespace where there is nothing else. Needs $architecture, $cache and $work;
# sourced after say.sh.

host_address=10.0.2.2 # this machine, as seen from the virtual one
ssh_port=2222

# The timeout of commands in the machine, in seconds; a command that takes longer is considered hung.
longest=900
if [ "$architecture" = arm64 ]; then longest=2400; fi

ssh_options=(-q -i "$cache/key" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o ConnectTimeout=30
    -o ControlMaster=auto -o ControlPath="$work/ssh" -o ControlPersist=yes -o ServerAliveInterval=30 -o ServerAliveCountMax=10)

# vm COMMAND: in a shell of the machine, as root.
vm() { timeout "$longest" ssh "${ssh_options[@]}" -p "$ssh_port" root@127.0.0.1 "$@"; }

# vm_anew COMMAND: over a connection of its own, for a machine that may be off or starting.
vm_anew() { timeout 60 ssh "${ssh_options[@]}" -o ControlPath=none -p "$ssh_port" root@127.0.0.1 "$@" </dev/null 2>/dev/null; }

boot_id() { vm_anew cat /proc/sys/kernel/random/boot_id; }

booted_since() {
    local now
    now=$(boot_id) && [ "$now" != "$1" ]
}

# vm_reboot SECONDS: returns when the machine is up again; fails if it takes longer.
vm_reboot() {
    local before
    before=$(boot_id)
    vm systemctl reboot 2>>"$work/log" || true
    wait_until "$1" booted_since "$before" || return 1
    ssh "${ssh_options[@]}" -O exit root@127.0.0.1 2>/dev/null || true
}

boots() {
    kill -0 "$machine" || die "qemu has ended: $(tail -5 "$work/qemu")"
    boot_id
}

# vm_start DIRECTORY: its files are in the machine's /mnt, on a second disk: ssh is slow there.
vm_start() {
    mke2fs -q -t ext4 -d "$1" "$work/packages.disk" 1G >"$work/qemu" 2>&1 || die "cannot make a disk of $1: $(tail -3 "$work/qemu")"
    if [ "$architecture" = arm64 ]; then
        # The processor of most Arm servers for rent. It lacks pointer authentication and SVE, which are very slow to emulate.
        boot ttyAMA0 qemu-system-aarch64 -machine virt,gic-version=3 -cpu neoverse-n1
    elif grep -qw hypervisor /proc/cpuinfo; then
        # Inside another virtual machine, KVM can be there and still fail.
        boot ttyS0 qemu-system-x86_64 -cpu max
    else
        boot ttyS0 qemu-system-x86_64 -cpu max -accel kvm
    fi
    vm mount -o ro /dev/vdb /mnt
}

# boot CONSOLE QEMU [OPTION...]: the disk stays as it is, and what the machine writes is lost when it ends. Without no_timer_check,
# the kernel would take a busy host for a broken timer. Without norandmaps, qemu would translate the libraries again for each process.
# The daemon runs without Java's optimizing compiler: under qemu 7.2 the JVM often crashes when that compiler replaces a method.
boot() {
    : >"$work/qemu"
    "${@:2}" -accel tcg,thread=multi -smp 2 -m 3072 \
        -kernel "$cache/kernel" -initrd "$cache/initrd" \
        -append "root=/dev/vda rw console=$1 no_timer_check norandmaps systemd.setenv=MUSTERD_JAVA_OPTS=-XX:TieredStopAtLevel=1" \
        -drive "file=$cache/disk,format=raw,if=virtio,snapshot=on,cache=unsafe" \
        -drive "file=$work/packages.disk,format=raw,if=virtio,readonly=on" \
        -netdev "user,id=wire,hostfwd=tcp:127.0.0.1:$ssh_port-:22,hostfwd=tcp:127.0.0.1:8080-:8080" \
        -device virtio-net-pci,netdev=wire,romfile= -device virtio-rng-pci \
        -nodefaults -display none -serial "file:$work/console" </dev/null >"$work/qemu" 2>&1 &
    machine=$!
    wait_until 900 boots >"$work/boot" || die "the machine does not boot: $(tail -n 5 "$work/qemu" "$work/console")"
}

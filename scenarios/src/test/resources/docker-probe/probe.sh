#!/bin/bash
# The services of compose.yaml. Each observation is a line "probe NAME: VALUE".
# shellcheck disable=SC2016 # Perl expands these variables

say() { echo "probe $1: ${*:2}"; }
ask() { say "$1" "$(perl -e "$2" 2>&1)"; }
try() { ask "$1" "print((do { $2 }) ? 'ok' : \$!)"; }
resolve() { ask "$1" "@found = gethostbyname('$2'); print @found ? @found - 4 : 0"; }
await() { until [ -e "$1" ]; do sleep 0.1; done; }

job() {
    [[ $HOSTNAME =~ ^[0-9a-f]{12}$ ]] && kind="container ID" || kind="service name"
    say "default hostname" "$kind"
    echo written >/shared/by-job
}

idle() { sleep 300; }

flapping() {
    echo "${EPOCHREALTIME/./}" >>/starts
    mapfile -t starts </starts
    [ ${#starts[@]} = 7 ] || exit 1
    # The time that an engine takes to start a container cancels out.
    steps=$(((starts[6] - 2 * starts[5] + starts[4] + 400000) / 800000))
    say "sixth restart delay less the fifth" "$((steps * 800)) ms"
    : >/shared/flapped
}

peer() {
    echo written >/inner/by-peer
    exec perl -e '
        open(L, ">/elsewhere/lock") and flock(L, 2) or die $!;
        symlink("by-job", "/elsewhere/link");
        socket(S, 1, 1, 0); bind(S, pack("SZ108", 1, "/elsewhere/socket")) and listen(S, 1) or die $!;
        open(R, ">/elsewhere/ready");
        accept(C, S); $line = <C>;
        symlink("lock", "/elsewhere/next"); rename("/elsewhere/next", "/elsewhere/link");
        syswrite(C, "echo $line"); sleep 1;
        open(F, ">/elsewhere/fifo"); syswrite(F, "piped\n"); sleep 1'
}

names() {
    say "name server" "$(while read -r key value; do [ "$key" != nameserver ] || echo "$value"; done </etc/resolv.conf)"
    ask "TTL of an address" '
        socket(S, 2, 2, 0); connect(S, pack("SnC4x8", 2, 53, 127, 0, 0, 11));
        send(S, pack("n6", 1, 256, 1, 0, 0, 0) . "\4peer\0" . pack("nn", 1, 1), 0); recv(S, $answer, 512, 0);
        print unpack("N", substr($answer, -10))'
    say hostname "$HOSTNAME $(</etc/hostname) $(</proc/sys/kernel/hostname)"
    resolve "addresses of the own hostname" node-7
    resolve "addresses of a running service" peer
    resolve "addresses of a stopped service" job
    resolve "addresses of two replicas" replica
    resolve "addresses of a generated name" probe-replica-2
    resolve "addresses of a container_name" probe-named
    resolve "addresses of the generated name that it replaces" probe-peer-1
    resolve "addresses of a name with its network" peer.probe_default
    ask "IPv6 names in /etc/hosts" 'open(F, "/etc/hosts"); print grep(/^::1/, <F>) ? "yes" : "no"'
}

mounts() {
    : >/plain
    : >/own/file
    try "/.dockerenv" 'stat "/.dockerenv"'
    try "rename into a volume" 'rename "/plain", "/own/plain"'
    try "rename between volumes" 'rename "/own/file", "/shared/file"'
    try "link into a volume" 'link "/plain", "/own/plain"'
    try "rename within a volume" 'rename "/own/file", "/own/moved"'
    try "rename of a mount point" 'rename "/own", "/other"'
    try "rename over a mounted file" 'rename "/plain", "/setting"'
    try "removal of a mount point" 'rmdir "/site/covered"'
    try "removal of a mounted file" 'unlink "/setting"'
    try "write to a read-only volume" 'open F, ">>/readonly/by-job"'
    try "chmod in a read-only volume" 'chmod 0600, "/readonly/by-job"'
    ask "volume in mountinfo" 'open(F, "/proc/self/mountinfo"); print scalar grep(m( /own ), <F>)'
    ask "type of the root file system" 'open(F, "/proc/mounts"); print map { (split)[2] } grep(m(^\S+ / ), <F>)'
    say "files of a bind mount" /site/* /site/covered/*
    say "mode of a secret" "$(stat -c %a /run/secrets/key)"
    say "new tmpfs" "$(stat -f -c %T /scratch) $(stat -c '%a %u %g' /scratch)"
    say "tmpfs with options" "$(stat -c '%a %u %g' /owned)"
    for directory in /scratch /owned; do
        echo '#!/bin/sh' >$directory/script
        chmod +x $directory/script
        try "execution in $directory" "system('$directory/script') == 0"
    done
    try "chroot to /" 'chroot "/"'
    try "wait for a clone child" 'fork or exit; waitpid(-1, -0x80000000) > 0'
}

sharing() {
    mkfifo /shared/fifo
    say "file of another container" "$(</shared/link)"
    say "file in a nested bind mount" "$(</site/inner/by-peer)"
    try "lock of another container" 'open L, "/shared/lock"; flock L, 6'
    try "socket without write permission" '$> = 70; socket(S, 1, 1, 0); connect(S, pack("SZ108", 1, "/shared/socket"))'
    ask "socket of another container" '
        socket(S, 1, 1, 0); connect(S, pack("SZ108", 1, "/readonly/socket")) or die $!; syswrite(S, "hello\n");
        print "peer ", join(":", unpack("i3", getsockopt(S, 1, 17))), " ", scalar <S>'
    say "link that another container has replaced" "$(readlink /shared/link)"
    ask "FIFO of another container" 'open F, "/shared/fifo"; print scalar <F>'
    try "lock after its holder has exited" 'open L, "/shared/lock"; flock L, 2'
}

main() {
    await /shared/ready
    await /shared/flapped
    names
    mounts
    sharing
    if [ -n "$1" ]; then
        until : 2>/dev/null >"/dev/tcp/official/$1"; do sleep 1; done
    fi
    say end reached
}

"$@"

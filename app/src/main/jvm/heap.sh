# shellcheck shell=sh
# Chooses a server's collector and heap by the cores and memory that it may use. ./torc reads this file. It starts no
# program, because it is on the start path.
#
# All event loops stand still while the young generation is collected, and each loop that runs scripts fills it. So on
# more than four cores it may grow by 8 MB for each. The parallel collector starts as small as server.options says, and
# grows only while its pauses take more than 1 % of the time. That also suits a server with fewer loops than cores.

few_cores=4

# Lowers $cores to the length of the list $1, such as 0-3,8.
limit_to_list() {
    count=0
    list=$1,
    while [ -n "$list" ]; do
        range=${list%%,*}
        list=${list#*,}
        count=$((count + ${range#*-} - ${range%-*} + 1))
    done
    limit_cores "$count"
}

limit_cores() {
    [ "$cores" -ne 0 ] && [ "$cores" -le "$1" ] || cores=$1
}

# Lowers $young_mb to $1.
limit_young() {
    [ "$young_mb" -le "$1" ] || young_mb=$1
}

# Reads the two first words of the file $1. Fails unless the first is a number, so also for "max" and -1.
read_limit() {
    [ -r "$1" ] && read -r limit period <"$1" || return
    case $limit in
        '' | *[!0-9]*) return 1 ;;
    esac
}

# Applies the limits of the control group in the folder $1, of version 1 or 2.
limit_to_group() {
    if read_limit "$1/cpu.max" || { read_limit "$1/cpu.cfs_quota_us" && read -r period <"$1/cpu.cfs_period_us"; }; then
        limit_cores $(((limit + period - 1) / period))
    fi
    if read_limit "$1/memory.max" || read_limit "$1/memory.limit_in_bytes"; then
        limit_young $((limit / 1048576 / 32))
    fi
}

# Applies the limits of the process's control groups and of their parents. $1 is the folder of proc and sys.
limit_to_groups() {
    [ -r "$1/proc/self/cgroup" ] || return 0
    while IFS=: read -r _ controllers group; do
        case ,$controllers, in
            ,,) top=$1/sys/fs/cgroup ;;
            *,cpu,*) top=$1/sys/fs/cgroup/cpu ;;
            *,memory,*) top=$1/sys/fs/cgroup/memory ;;
            *) continue ;;
        esac
        while [ -n "${group#/}" ]; do
            limit_to_group "$top$group"
            group=${group%/*}
        done
        limit_to_group "$top"
    done <"$1/proc/self/cgroup"
}

# Sets $heap to flags of the JVM; to none for a small server. $1 is the folder of proc and sys, $2 the number of cores
# if it was given, and $3 the user's flags.
# shellcheck disable=SC2034 # ./torc uses $heap
choose_heap() {
    heap=
    cores=0
    young_mb=1024
    [ -r "$1/sys/devices/system/cpu/online" ] && [ -r "$1/proc/meminfo" ] || return 0
    read -r online <"$1/sys/devices/system/cpu/online" && limit_to_list "$online"
    [ "${2:-$cores}" -gt "$few_cores" ] || return 0

    most=${3##*-Xmx}
    most=${most%% *}
    case $3 in
        *-XX:+Use*GC* | *-Xmn* | *NewSize=*) return 0 ;;
        *-Xmx*)
            case $most in
                *[Gg]) limit_young $((${most%?} * 1024 / 4)) ;;
                *[Mm]) limit_young $((${most%?} / 4)) ;;
                *) return 0 ;;
            esac
            ;;
    esac
    while read -r key value; do
        [ "$key" != Cpus_allowed_list: ] || limit_to_list "$value"
    done <"$1/proc/self/status"
    read -r _ kilobytes _ <"$1/proc/meminfo" && limit_young $((kilobytes / 1024 / 32))
    limit_to_groups "$1"
    cores=${2:-$cores}
    limit_young $((8 * cores))
    [ "$young_mb" -gt $((8 * few_cores)) ] || return 0

    # Scripts may keep three quarters of the heap, which must fit into the old generation. With the free ratios of
    # server.options the young one would not grow. The property is for the server's sum of its memory.
    heap="-XX:-UseSerialGC -XX:+UseParallelGC -XX:MaxNewSize=${young_mb}m -Xmx$((512 + 4 * young_mb))m"
    heap="$heap -XX:MinHeapFreeRatio=0 -XX:MaxHeapFreeRatio=100 -Dtorc.young.mb=$young_mb"
}

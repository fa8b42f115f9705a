# The part of ./torc that builds, tests and packages; ./torc reads it where it lies among the sources.
#
# It builds into app/target/runtime, which is replaced as a whole, so that a running server keeps the jars it opened.
# shellcheck shell=sh disable=SC2154 # variables are set in ./torc

work=$home/.torc # logs and the lock of a build
maven_log=$work/build.log
locked=
packaging=

# ---- building --------------------------------------------------------------------------------------------------------

current_commit() {
    [ ! -e "$home/.git" ] || git -C "$home" describe --always --dirty --abbrev=8 --exclude='*' 2>/dev/null
}

# Whether there is nothing to run, or a source is newer than it. Folders count too: a deleted file touches its folder.
# One `find` takes 2 ms. Maven would take 4 s to see that there is nothing to do.
stale() {
    [ -f "$runtime/stamp" ] || return 0
    # The stamp holds the commit that the jars report. Only a package is worth a build for that alone.
    [ -z "$packaging" ] || [ "$(cat "$runtime/stamp")" = "$(current_commit)" ] || return 0
    [ -n "$(find "$home/.mvn/maven.config" "$home/pom.xml" "$home"/*/pom.xml "$home"/*/*/pom.xml \
        "$home"/*/src/main "$home"/*/*/src/main -newer "$runtime/stamp" -print -quit)" ]
}

# How far Maven is, by its log: ", part 16 of 21". Modules are built side by side, so their lines may be out of order.
part() {
    sed -n 's|^\[INFO\] Building .* \[\([0-9]*\)/\([0-9]*\)\]$|, part \1 of \2|p' "$1" | sort -k 3,3n | tail -n 1
}

# Runs a command in the background with its output in a log, and shows how far it is: with_progress WHAT LOG COMMAND...
with_progress() {
    what=$1
    log=$2
    shift 2
    "$@" >>"$log" 2>&1 </dev/null &
    job=$!
    ticker=
    if [ -t 2 ]; then
        (
            seconds=0
            while kill -0 "$job" 2>/dev/null; do
                printf '\rtorc: %s%s, %d s \033[K' "$what" "$(part "$log")" "$seconds" >&2
                seconds=$((seconds + 1))
                sleep 1
            done
        ) &
        ticker=$!
    else
        say "$what"
    fi
    trap 'kill "$job" $ticker 2>/dev/null; unlock; exit 130' INT TERM HUP
    wait "$job"
    status=$?
    if [ -n "$ticker" ]; then
        kill "$ticker" 2>/dev/null
        wait "$ticker" 2>/dev/null
        printf '\r\033[K' >&2
    fi
    trap 'unlock; exit 130' INT TERM HUP
    return "$status"
}

# One build at a time. The holder's pid lies in the lock, so that a lock left by a killed launcher is noticed.
lock() {
    waiting=
    until mkdir "$work/lock" 2>/dev/null; do
        holder=
        [ -f "$work/lock/pid" ] && read -r holder <"$work/lock/pid"
        if [ -n "$holder" ] && ! kill -0 "$holder" 2>/dev/null; then
            rm -rf "$work/lock"
            continue
        fi
        [ -n "$waiting" ] || say "another ./torc is building (pid ${holder:-unknown}), waiting for it"
        waiting=yes
        sleep 1
    done
    echo $$ >"$work/lock/pid"
    locked=yes
    trap 'unlock; exit 130' INT TERM HUP
}

unlock() {
    [ -z "$locked" ] || rm -rf "$work/lock"
    locked=
}

# Sets $maven: the wrapper's, or where that cannot be downloaded the PATH's from 3.10 on.
find_maven() {
    export JAVA_HOME="$jdk"
    log=$work/maven.log
    : >"$log"
    maven=$home/mvnw
    if [ -d "${MAVEN_USER_HOME:-${HOME-}/.m2}/wrapper/dists" ]; then
        "$maven" --version >>"$log" 2>&1 </dev/null && return 0
    else
        with_progress "fetching Maven" "$log" "$maven" --version && return 0
    fi
    maven=$(command -v mvn) || maven=
    version=
    [ -z "$maven" ] || version=$("$maven" --version 2>/dev/null </dev/null | sed -n 's/.*Apache Maven \([0-9]*\.[0-9]*\).*/\1/p')
    case $version in
        3.[1-9][0-9] | 4.*) return 0 ;;
    esac
    tail -n 5 "$log" >&2
    unlock
    die 69 "Maven could not be fetched (is repo.maven.apache.org reachable? MVNW_REPOURL names a mirror), and no mvn of version 3.10 or" \
        "newer is on the PATH${version:+ (found $version)}."
}

# Runs Maven with its output in $maven_log, and exits if it fails: run_maven WHAT ARGUMENT...
run_maven() {
    activity=$1
    shift
    : >"$maven_log"
    with_progress "$activity" "$maven_log" exec_maven "$@" && return
    grep -E '^\[ERROR\]|^\[WARNING\] /|^  (symbol|location|required|found):|^Unable to' "$maven_log" |
        sed '/-> \[Help 1\]/q' | head -n 60 >&2
    unlock
    die 70 "the build failed; all of its output is in $maven_log"
}

# A build is too short to gain from the JVM's optimizing compiler.
exec_maven() {
    case "${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} ${_JAVA_OPTIONS-}" in
        *+Use*GC*) serial= ;; # a JVM with two collectors does not start
        *) serial=-XX:+UseSerialGC ;;
    esac
    export MAVEN_OPTS="${MAVEN_OPTS--XX:TieredStopAtLevel=1 $serial -Xms512m -XX:ReservedCodeCacheSize=128m}"
    commit=$(current_commit)
    cd "$home" && exec "$maven" -B -ntp -T1C ${commit:+"-Dtorc.commit=$commit"} "$@"
}

# Builds the jars, unless another launcher did so while this one waited for the lock.
build() {
    if ! mkdir -p "$work" 2>/dev/null || [ ! -w "$work" ]; then
        [ -f "$runtime/stamp" ] || die 73 "cannot build: $home is not writable"
        return 0 # someone else's installation: what they built is what there is
    fi
    lock
    if stale; then
        find_maven
        current_commit >"$work/stamp"
        # Maven would leave the jars of earlier versions there.
        rm -rf "$home/app/target/unchecked/lib" "$home/app/target/unchecked/torc-app.jar"
        run_maven "building (a minute or two the first time)" -pl app -am -Dtorc.unchecked -Dmaven.test.skip=true package
        install_jars "$home/app/target/unchecked"
    fi
    unlock
    trap - INT TERM HUP
}

# The jars that run are a copy: Maven writes its own in place, and a JVM whose jar changes fails at the next class.
# Takes Maven's output directory.
install_jars() {
    rm -rf "$runtime.new" "$runtime.old"
    mkdir -p "$runtime.new" && cp "$1/torc-app.jar" "$runtime.new/torc.jar" && cp -R "$1/lib" "$runtime.new/lib" &&
        mv "$work/stamp" "$runtime.new/stamp" && { [ ! -d "$runtime" ] || mv "$runtime" "$runtime.old"; } &&
        mv "$runtime.new" "$runtime" && rm -rf "$runtime.old" && return
    unlock
    die 73 "cannot write to $runtime"
}

# Whether the start-up cache was made, or at least tried, by the JDK found this time: it fits no other.
trained() {
    trainer=
    [ ! -f "$runtime/trained" ] || read -r trainer <"$runtime/trained"
    [ "$trainer" = "$java_version $jdk" ]
}

# The start-up cache only saves time: if the training fails, starts are slower.
train() {
    : >"$work/training.log"
    if with_progress "training the start-up cache" "$work/training.log" training_run "$work"; then
        mv "$runtime/torc.aot.new" "$runtime/torc.aot"
    else
        rm -f "$runtime"/torc.aot*
        say "no start-up cache, starts will be slower (see $work/training.log)"
    fi
    printf '%s\n' "$java_version $jdk" >"$runtime/trained"
}

need_build() {
    [ -n "${TORC_NO_BUILD-}" ] || ! stale || build
    [ -f "$runtime/torc.jar" ] || die 70 "nothing is built, and TORC_NO_BUILD forbids to build"
}

# Trains now, and comes back when the cache is there.
need_training() {
    [ -z "${TORC_NO_BUILD-}" ] && ! trained && [ -w "$runtime" ] || return 0
    mkdir -p "$work"
    lock
    trained || train
    unlock
    trap - INT TERM HUP
}

# Trains beside the command that is about to start, which does without the cache this once.
train_aside() {
    [ -n "${TORC_NO_BUILD-}" ] || trained || [ ! -w "$runtime" ] || (nice -n 19 "$home/torc" train >/dev/null 2>&1 </dev/null &)
}

# ---- the commands ----------------------------------------------------------------------------------------------------

# Runs a command that only the sources have, and ends with it; comes back from all others.
build_command() {
    case ${1-} in
        test)
            shift
            . "$home/scripts/test.sh"
            run_tests "$@"
            exit
            ;;
        lint)
            shift
            . "$home/scripts/lint.sh"
            run_lint "$@"
            exit
            ;;
        train)
            need_build
            need_training
            exit 0
            ;;
        package)
            shift
            packaging=yes
            . "$home/scripts/package.sh"
            package "$@"
            exit 0
            ;;
    esac
}

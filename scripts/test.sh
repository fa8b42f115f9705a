# The part of ./torc that runs tests; scripts/build.sh reads it.
# shellcheck shell=sh disable=SC2154 # variables are set in ./torc and scripts/build.sh

# ---- what a run has found --------------------------------------------------------------------------------------------

# Prints Surefire's reports of this run.
reports() {
    find "$home" -maxdepth 6 -path '*/target/surefire-reports/TEST-*.xml' ! -path "$work/*" -newer "$work/tested" \
        -exec cat {} + 2>/dev/null
}

print_slowest() {
    say "the slowest classes, in seconds:"
    reports | sed -n 's/^<testsuite .* name="\([^"]*\)" time="\([0-9]*\)[^"]*".*/\2 \1/p' | sort -rn |
        awk 'NR <= 20 { printf "%6d  %s\n", $1, $2 }' >&2
}

# Names the tests that were skipped because something is missing on the machine, one reason a line.
print_skipped() {
    reports | awk '
        BEGIN { RS = "<" }
        /^testcase / { match($0, / classname="[^"]*"/); class = substr($0, RSTART + 12, RLENGTH - 13); sub(/.*\./, "", class) }
        # The first line of the stack trace has the reason. A class that is skipped as a whole has no other message.
        isSkipped && sub(/^!\[CDATA\[[^ ]*: (Assumption failed: )?/, "") {
            reason = substr($0, 1, index($0 "\n", "\n") - 1)
            if (!seen[reason, class]++) classes[reason] = classes[reason] " " class
        }
        { isSkipped = /^skipped .*type="/ }
        END { for (reason in classes) print "torc: skipped, since " reason ":" classes[reason] }' | sort >&2
}

# Prints the last line of a run that has passed.
print_verdict() {
    count=$(reports | awk 'BEGIN { RS = "<" } /^testcase / { n++ } /^skipped/ { n-- } END { print n + 0 }')
    seconds=$(($(date +%s) - began))
    case $count in
        1) verdict="1 test" ;;
        *) verdict="$count tests" ;;
    esac
    verdict="$verdict passed in $((seconds / 60)) min $((seconds % 60)) s."
    if [ "$size" = quick ]; then
        say "$verdict Left out: the large tests (other programs, clusters, stress, upgrades, packages)" \
            "and Error Prone's warnings. './torc test --all' has them."
    elif reports | grep -q '<skipped .*type="'; then
        say "$verdict Some were skipped, see above. scripts/install-programs installs most of what tests need."
    else
        say "$verdict"
    fi
}

# ---- tests by name ---------------------------------------------------------------------------------------------------

# Prints the modules that have a class. Its name may have a package before it, and a method after a '#'.
modules_of() {
    file=$(printf %s "${1%%#*}" | tr . /).java
    (cd "$home" && find . \( -name target -o -name '.?*' -o -path '*/src/main' -o -path ./examples/frameworks \) -prune \
        -o -path "*/$file" -print) | while read -r found; do
        folder=${found%/*}
        until [ -f "$home/$folder/pom.xml" ]; do
            case $folder in
                ./client/spring-boot-versions) break ;; # its modules share one folder of tests
            esac
            folder=${folder%/*}
        done
        (cd "$home" && find "$folder" -maxdepth 2 -name target -prune -o -name pom.xml -print) | sed 's|^\./||; s|/pom.xml$||'
    done
}

# Adds a class or a method to $names, and its module to $modules. Maven gets both as lists with commas.
add_name() {
    found=$(modules_of "$1" | sort -u | paste -s -d , -)
    [ -n "$found" ] || die 2 "no test is named ${1%%#*} (expected: the name of a class, such as KeyspaceModelTest)"
    names=${names:+$names,}$1
    modules=${modules:+$modules,}$found
}

# ---- running ---------------------------------------------------------------------------------------------------------

# The modules that the quick run leaves out. All their tests are large, and they bring many libraries.
ONLY_LARGE='!tests/interleavings,!tests/spring,!client/spring-boot-versions/3.5,!client/spring-boot-versions/4.0'
ONLY_LARGE="$ONLY_LARGE"',!client/spring-boot-versions/4.1,!client/spring-boot-versions/4.2,!examples/answers'

# Starts Spotless, Error Prone and NullAway, with less priority than the tests. Sets $analysis.
# They run in a second Maven. A module waits for those that it uses, so checks within the build would leave one of two
# cores idle for minutes.
start_analysis() {
    # Without mdep.skip, both runs would copy Kafka's jars into one folder.
    nice -n 3 "$maven" -B -ntp -T1C -Panalysis -Dmaven.test.skip=true -Dmdep.skip=true compile "$@" \
        >"$work/analysis.log" 2>&1 </dev/null &
    analysis=$!
    trap 'kill "$analysis" 2>/dev/null' EXIT
}

# Waits for the static checks, unless the tests fail first. A finding ends the tests and this script.
await_analysis() {
    while kill -0 "$tests" 2>/dev/null && kill -0 "$analysis" 2>/dev/null; do
        sleep 1
    done
    if kill -0 "$analysis" 2>/dev/null; then
        wait "$tests" || return
        say "the tests have passed; waiting for Spotless, Error Prone and NullAway"
        tests=
    fi
    wait "$analysis" && trap - EXIT && return
    trap - EXIT
    [ -z "$tests" ] || { kill "$tests" 2>/dev/null && wait "$tests"; }
    grep -E -A 2 '^\[(ERROR|WARNING)\]' "$work/analysis.log" | sed '/-> \[Help 1\]/q' | head -n 100 >&2
    die 70 "Spotless, Error Prone or NullAway has failed; all of its output is in $work/analysis.log"
}

# The command `./torc test`. Ends with 0 if all that it ran has passed.
run_tests() {
    began=$(date +%s)
    size=quick names='' modules='' analysis=''
    while [ $# -gt 0 ]; do
        case $1 in
            --all | --large) size=${1#--} ;;
            -* | '') break ;;
            *) add_name "$1" ;;
        esac
        shift
    done
    for argument; do
        case $argument in
            -Dtest=* | -Dtorc.slow=true | -Dtorc.releases=true) size=all ;; # Maven's way to name tests, and older names of --all
        esac
    done
    [ -z "$names" ] || size=named

    mkdir -p "$work"
    # Large tests below tests/ start ./torc itself.
    case $size,$modules in
        all,* | large,* | named*,tests/*) need_build && need_training ;;
    esac
    export TORC_NO_BUILD=1 # tests that use the launcher must not start a build inside this one
    find_maven
    # The JVM's second compiler would take a core from the tests.
    export MAVEN_OPTS="${MAVEN_OPTS--XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms512m}"
    [ "$size" = quick ] || . "$home/scripts/programs.sh"
    : >"$work/tested"
    cd "$home" || exit
    case $size in
        quick)
            set -- -Dtorc.quick=true -pl "$ONLY_LARGE" "$@"
            start_analysis "$@" && set -- -DexcludedGroups=large "$@"
            ;;
        all) start_analysis "$@" ;;
        large) set -- -Dgroups=large "$@" ;;
        named) set -- -pl "$modules" -am -Dtest="$names" -Dsurefire.failIfNoSpecifiedTests=false "$@" ;;
    esac
    "$maven" -B -ntp -T3 verify "$@" <&0 & # three modules at a time, as many tests mostly wait
    tests=$!
    trap 'kill "$tests" 2>/dev/null; exit 130' INT TERM HUP
    { [ -z "$analysis" ] || await_analysis; } && { [ -z "$tests" ] || wait "$tests"; }
    status=$?

    [ "$status" -ne 0 ] || [ "$size" = named ] || print_slowest
    print_skipped
    [ "$status" -eq 0 ] || return "$status"
    [ "$size" != named ] || reports | grep -q '<testcase ' || die 2 "no test matches $names"
    print_verdict
}

# The part of ./torc that runs tests; scripts/build.sh reads it. Maven compiles, and tests/runner runs the classes.
# shellcheck shell=sh disable=SC2154,SC2034 # variables are shared with ./torc and scripts/build.sh

# The quick run does not even build these modules. Each has only large tests, or sets torc.test.large.
ONLY_LARGE='!tests/acceptance,!tests/packaging,!tests/interleavings,!tests/spring,!examples/answers,!examples/shop'
ONLY_LARGE="$ONLY_LARGE"',!client/jcache,!client/observability,!client/spring-boot-starter'
ONLY_LARGE="$ONLY_LARGE"',!client/spring-boot-versions/3.5,!client/spring-boot-versions/4.0'
ONLY_LARGE="$ONLY_LARGE"',!client/spring-boot-versions/4.1,!client/spring-boot-versions/4.2'

# CI tests the oldest and the newest Spring Boot.
ONLY_NIGHTLY='!client/spring-boot-versions/4.0,!client/spring-boot-versions/4.1'

# With its version, because the modules whose parent is Spring Boot would each fetch another one.
DEPENDENCY_PLUGIN=org.apache.maven.plugins:maven-dependency-plugin:3.11.0
JACOCO_VERSION=0.8.16

# ---- the command line ------------------------------------------------------------------------------------------------

# Prints the modules that contain a class. Its name may have a package before it, and a method after a '#'.
modules_of() {
    file=$(printf %s "${1%%#*}" | tr . /).java
    find . \( -name target -o -name '.?*' -o -path '*/src/main' -o -path ./examples/frameworks \) -prune \
        -o -path "*/$file" -print | while read -r found; do
        folder=${found%/*}
        # The modules in spring-boot-versions share one directory of tests.
        until [ -f "$folder/pom.xml" ] || [ "$folder" = ./client/spring-boot-versions ]; do
            folder=${folder%/*}
        done
        find "$folder" -maxdepth 2 -name target -prune -o -name pom.xml -print | sed 's|^\./||; s|/pom.xml$||'
    done
}

# Prints a word quoted for eval, because sh has no arrays.
quoted() {
    printf " '%s'" "$(printf %s "$1" | sed "s/'/'\\\\''/g")"
}

# Selects the modules, classes or methods in a comma-separated list.
select_tests() {
    rest=$1,
    while [ -n "$rest" ]; do
        name=${rest%%,*} rest=${rest#*,}
        if [ -f "$name/pom.xml" ]; then
            modules=${modules:+$modules,}${name%/}
        else
            found=$(modules_of "$name" | sort -u | paste -s -d , -)
            [ -n "$found" ] ||
                die 2 "no test is named ${name%%#*} (expected: a class such as GlobTest, or a module such as node/server)"
            class_modules=${class_modules:+$class_modules,}$found
            runner_args=$runner_args$(quoted "--name=$name")
        fi
    done
}

parse_test_arguments() {
    size='' modules='' class_modules='' coverage='' record='' maven_args='' runner_args=''
    while [ $# -gt 0 ]; do
        case $1 in
            --quick | --large | --all) size=${1#--} ;;
            -Dtorc.slow=true | -Dtorc.releases=true) size=all ;; # older names of --all
            --coverage) coverage='dev.torc.*' ;;
            --coverage=*) coverage=${1#*=} ;;
            --record) record=$1 ;;
            --jobs=[1-9] | --jobs=[1-9][0-9]) runner_args="$runner_args $1" ;;
            --jobs*) die 2 "$1 (expected: a number from 1 to 99, as in --jobs=4)" ;;
            -pl | -am | '') ;; # Maven's way to name modules
            -Dtest=*) select_tests "${1#*=}" ;;
            -D*) maven_args=$maven_args$(quoted "$1") runner_args=$runner_args$(quoted "$1") ;;
            -s | --settings | -P | -T)
                [ $# -gt 1 ] || die 2 "$1 needs a value"
                maven_args="$maven_args $1$(quoted "$2")"
                shift
                ;;
            -*) maven_args=$maven_args$(quoted "$1") ;;
            *) select_tests "$1" ;;
        esac
        shift
    done
    [ -z "$class_modules" ] || size=${size:-all}
    size=${size:-quick}
    modules=$(printf %s "${modules:-$class_modules}" | tr , '\n' | sort -u | paste -s -d , -)
    [ -z "$record" ] || { [ "$size" != all ] && [ -z "$modules" ]; } ||
        die 2 "--record needs a whole run of one size: './torc test --record' or './torc test --large --record'"
}

# ---- building --------------------------------------------------------------------------------------------------------

all_modules() {
    find . \( -name src -o -name target -o -name '.?*' \) -prune -o -path './*/pom.xml' -print |
        sed 's|^\./||; s|/pom.xml$||' | sort
}

# Compiles the selected modules, and writes each one's target/test-class-path when it is ready.
compile_tests() {
    if [ -n "$modules" ]; then
        set -- -pl "$modules,tests/runner" -am
    elif [ "$size" = quick ]; then
        set -- -pl "$ONLY_LARGE"
    elif [ "$size" = large ]; then
        set -- -pl "$ONLY_NIGHTLY"
    fi
    rm -rf app/target/lib # Maven would leave the jars of earlier versions there
    eval "set -- \"\$@\" $maven_args"
    run_maven "compiling" -DskipTests package "$DEPENDENCY_PLUGIN:build-classpath" \
        -Dmdep.outputFile=target/test-class-path "$@"
}

# Large tests below tests/ start ./torc itself, which gets the jars that were just compiled.
prepare_launcher() {
    [ "$size" != quick ] && [ -z "${TORC_NO_BUILD-}" ] && [ -d app/target/lib ] || return 0
    case ,$tested in
        *,tests/*)
            ! stale || install_jars "$home/app/target"
            trained || train
            ;;
    esac
}

# Builds, and tells the runner the outcome through a file. The caller has taken the lock.
build_for_tests() {
    (compile_tests && prepare_launcher)
    echo $? >"$work/build.status"
    unlock
}

# Returns when tests can start. The quick ones start during the build, which cannot keep all cores busy by itself.
start_build() {
    current_commit >"$work/stamp"
    : >"$work/build.status"
    all_modules | sed 's|$|/target/test-class-path|' | xargs rm -f
    if [ "$size$modules" = quick ]; then
        build_for_tests 2>&1 | cat >&2 & # the pipe leaves the terminal's progress line to the runner
        until [ -f tests/runner/target/test-class-path ] || [ -s "$work/build.status" ]; do sleep 1; done
    else
        build_for_tests
    fi
    locked=
    ! grep -qv '^0$' "$work/build.status"
}

# ---- coverage --------------------------------------------------------------------------------------------------------

prepare_coverage() {
    rm -rf .torc/coverage
    for artifact in "agent:$JACOCO_VERSION:jar:runtime" "cli:$JACOCO_VERSION:jar:nodeps"; do
        run_maven "fetching JaCoCo" -N "$DEPENDENCY_PLUGIN:copy" "-Dartifact=org.jacoco:org.jacoco.$artifact" \
            -Dmdep.stripVersion -DoutputDirectory=.torc/coverage
    done
    agent=$work/coverage/org.jacoco.agent-runtime.jar
    runner_args=$runner_args$(quoted "-javaagent:$agent=destfile=$work/coverage/jacoco.exec,includes=$coverage")
}

report_coverage() {
    for classes in */target/classes */*/target/classes; do
        case $classes in
            tests/* | examples/* | bench/*) ;;
            *) set -- "$@" --classfiles "$classes" --sourcefiles "${classes%/target/*}/src/main/java" ;;
        esac
    done
    "$jdk/bin/java" -jar .torc/coverage/org.jacoco.cli-nodeps.jar report .torc/coverage/jacoco.exec --quiet --name Torc \
        --html .torc/coverage --xml .torc/coverage/jacoco.xml "$@" && say "coverage report: $work/coverage/index.html"
}

# ---- running ---------------------------------------------------------------------------------------------------------

# The command `./torc test`. Succeeds if everything that it ran has passed.
run_tests() {
    began=$(date +%s)
    cd "$home" && mkdir -p "$work" || exit
    parse_test_arguments "$@"
    [ "$size$modules" != all ] || "$home/torc" lint || exit
    case $size in
        quick)
            maven_args="-Dtorc.quick=true $maven_args"
            runner_args="-Dtorc.quick=true -Dtorc.test.compiler=1 $runner_args"
            ;;
        large) [ -n "$class_modules" ] || runner_args="-Dtorc.brief=true $runner_args" ;;
    esac
    [ "$size" = quick ] || . "$home/scripts/programs.sh"

    lock
    find_maven
    [ -z "$coverage" ] || prepare_coverage
    tested=${modules:-$(all_modules | paste -s -d , -)}
    start_build || { wait && exit 70; }

    eval "set -- $runner_args $record"
    # TORC_NO_BUILD: tests that use the launcher must not start another build.
    TORC_NO_BUILD=1 "$jdk/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx256m \
        -cp "$home/tests/runner/target/classes" dev.torc.runner.Main "--$size" "--modules=$tested" "$@"
    result=$?
    wait
    [ "$result" -ne 70 ] || exit 70 # the build has failed, and has said why
    [ -z "$coverage" ] || report_coverage

    seconds=$(($(date +%s) - began))
    took="$((seconds / 60)) min $((seconds % 60)) s. The full output is in $work/test.log"
    [ "$result" -eq 0 ] || die "$result" "FAILED after $took"
    say "passed in $took"
    [ "$size" != quick ] || say "'./torc test --all' adds the large tests and './torc lint'."
}

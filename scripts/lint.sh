# The part of ./torc that runs the static checks; scripts/build.sh reads it.
# shellcheck shell=sh disable=SC2154,SC2034 # variables are shared with ./torc and scripts/build.sh

# The formatter and Error Prone use the compiler's internals, which change with each JDK.
need_exact_java() {
    [ "$feature" -eq "$java_min" ] || { find_installed_java && [ "$feature" -eq "$java_min" ]; } ||
        die 69 "the static checks need JDK $java_min exactly, because they use the compiler's internals. Install one" \
            "beside your newer JDK, and set JAVA_HOME if it is in an unusual place. './torc test' works without it."
}

# Prints the scripts whose interpreter matches a pattern.
scripts_for() {
    grep -rlE "^#!.*[ /]($1)$" torc scripts bench .ci examples --exclude-dir=target
}

# Succeeds if a linter is installed. CI must not skip any.
has_linter() {
    command -v "$1" >/dev/null && return
    [ "${CI-}" != true ] || die 69 "$1 is not installed; run scripts/install-programs"
    say "skipped $1, which is not installed; scripts/install-programs installs it"
    return 1
}

class_names() {
    sed -n 's|.*/src/main/.*/\(.*\)\.java$|\1|p' | sort -u
}

# Prints a regular expression for the names of the product classes that were not added or edited since a commit.
classes_unchanged_since() {
    changed=$({ git diff --name-only -M100% --diff-filter=AM "$1" && git ls-files --others --exclude-standard; } | class_names)
    git ls-files | class_names | grep -vxF "$changed" | paste -s -d '|' -
}

# The command `./torc lint`.
run_lint() {
    cd "$home" && mkdir -p "$work" || exit
    case $* in
        '' | --fix | --since=?*) ;;
        *) die 2 "$* (expected: --fix, --since=COMMIT, or nothing)" ;;
    esac
    need_exact_java
    find_maven
    maven_log=$work/lint.log
    if [ "$*" = --fix ]; then
        run_maven "formatting" -N spotless:apply
        return
    fi
    . "$home/scripts/programs.sh"
    if has_linter shellcheck; then
        scripts_for 'sh|bash' | xargs shellcheck scripts/*.sh app/src/main/jvm/heap.sh || exit 1
    fi
    if has_linter ruff; then
        scripts_for python3 | xargs ruff check --quiet --no-cache bench/harness || exit 1
    fi
    base=${1:+${1#--since=}}
    set --
    if [ -n "$base" ] && git cat-file -e "$base^{commit}" 2>/dev/null; then
        set -- "-Dtorc.format.since=$base" "-Dtorc.analysis.skipped=$(classes_unchanged_since "$base")"
    elif [ -n "$base" ]; then
        say "checking all files, because this tree has no commit $base"
    fi
    # mdep.skip: tests may be using the jars that the build would copy.
    run_maven "running Spotless, Error Prone and NullAway" -Panalysis -Dmaven.test.skip=true -Dmdep.skip=true "$@" compile
    say "the static checks have passed"
}

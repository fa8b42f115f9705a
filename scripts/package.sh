# `./torc package`: the archive, the Debian package and the container image. scripts/build.sh reads this file.
#
# All three hold the same folder: launcher, jars, docs and a start-up cache. Package and image add a Java of their own,
# so their cache always fits.
# shellcheck shell=sh disable=SC2154 # variables are set in ./torc and scripts/build.sh

stage=$work/package
target=$home/app/target
java_modules=java.se,jdk.httpserver,jdk.jcmd,jdk.management,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs

# Runs one step in a shell that ends at its first error: step WHAT FUNCTION [ARGUMENT...]
step() {
    doing=$1
    shift
    : >"$work/package.log"
    # Not in a condition: there the shell would ignore `set -e`.
    with_progress "$doing" "$work/package.log" strictly "$@"
    if [ -f "$stage/untrained" ]; then
        rm "$stage/untrained"
        say "the training failed (see $work/training.log): this file has no start-up cache, and starts more slowly"
    fi
    [ "$status" -ne 0 ] || return 0
    tail -n 5 "$work/package.log" >&2
    unlock
    die 70 "$doing failed, see $work/package.log"
}

strictly() {
    set -e
    umask 022
    "$@"
}

# ---- the folder that is installed ------------------------------------------------------------------------------------

copy_torc() {
    mkdir -p "$1/runtime" "$1/.mvn"
    cp -R "$home/torc" "$home/torc.conf" "$home/LICENSE" "$home/THIRD-PARTY.md" "$home/CHANGELOG.md" "$home/docs" \
        "$home"/app/src/main/archive/* "$1"
    cp "$home/mvnw" "$1" # torc regions try fetches Kafka by Maven
    cp -R "$home/.mvn/wrapper" "$1/.mvn"
    cp -R "$runtime/torc.jar" "$runtime/lib" "$flags" "$1/runtime"
}

# Trains the start-up cache of the folder $1 with the Java in $2. The cache only saves time, so a failure ends nothing.
train_copy() {
    chmod -R u+w,go-w,a+rX "$1"
    # The cache fits only jars with the time that it saw, so all files get one time first.
    TZ=UTC0 find "$1" -exec touch -t 202601010000 {} +
    runtime=$1/runtime
    jdk=$2
    if (training_run "$work") >"$work/training.log" 2>&1; then
        mv "$runtime/torc.aot.new" "$runtime/torc.aot"
    else
        rm -f "$runtime"/torc.aot*
        : >"$stage/untrained"
    fi
}

bundle_with_java() {
    copy_torc "$stage/bundle"
    "$jdk/bin/jlink" -J-XX:TieredStopAtLevel=1 --add-modules "$java_modules" --no-header-files \
        --no-man-pages --compress zip-0 --output "$stage/bundle/runtime/java"
    unpack_native_libraries "$stage/bundle/runtime"
    train_copy "$stage/bundle" "$stage/bundle/runtime/java"
}

# Puts the native libraries of Netty and zstd beside Java's own, in the runtime folder $1. Otherwise they would be
# copied to the temporary folder at each start, and that may be read-only or forbid programs.
unpack_native_libraries() {
    mkdir "$stage/native"
    for jar in "$1"/lib/netty-*-linux-"$(uname -m | sed s/aarch64/aarch_64/)".jar; do
        [ -f "$jar" ] || continue
        (cd "$stage/native" && "$jdk/bin/jar" --extract --file "$jar" META-INF/native)
        mv "$stage"/native/META-INF/native/*.so "$1/java/lib"
    done
    platform=linux/$(uname -m | sed s/x86_64/amd64/)
    (cd "$stage/native" && "$jdk/bin/jar" --extract --file "$1"/lib/zstd-jni-*.jar "$platform/")
    [ ! -d "$stage/native/$platform" ] || mv "$stage/native/$platform"/*.so "$1/java/lib/libzstd-jni.so"
}

# ---- the archive -----------------------------------------------------------------------------------------------------

write_archive() {
    copy_torc "$stage/torc-$torc_version"
    train_copy "$stage/torc-$torc_version" "$jdk"
    cd "$stage" || return
    find "torc-$torc_version" ! -type d | LC_ALL=C sort | tar --owner=0 --group=0 --numeric-owner -cf archive.tar -T -
    gzip -n <archive.tar >"$1"
}

# ---- the Debian package ----------------------------------------------------------------------------------------------

# Puts the bundle's files where Debian has them, below the current folder.
lay_out_deb() {
    mkdir -p etc/torc usr/bin usr/lib/systemd/system usr/share/doc/torc
    cp -a "$stage/bundle" usr/lib/torc
    ln -s ../lib/torc/torc usr/bin/torc
    for unit in torc.service torc-manager.service torc-follow.service torc-up.service; do
        sed 's|/opt/torc/torc|/usr/bin/torc|; /^# Where Java is/d; /JAVA_HOME/d' "usr/lib/torc/$unit" \
            >"usr/lib/systemd/system/$unit"
    done
    install -m 640 usr/lib/torc/torc.conf "$home"/scripts/debian/*.options etc/torc
    mv usr/lib/torc/docs usr/lib/torc/THIRD-PARTY.md usr/lib/torc/CHANGELOG.md usr/share/doc/torc
    mv usr/lib/torc/LICENSE usr/share/doc/torc/copyright
    rm usr/lib/torc/*.service usr/lib/torc/torc.conf usr/lib/torc/README.md
}

write_deb() {
    mkdir -p "$stage/deb/DEBIAN"
    cd "$stage/deb" || return
    lay_out_deb
    glibc=$(find usr/lib/torc/runtime/java -name '*.so' -exec grep -aoh 'GLIBC_2\.[0-9]*' {} + | sort -V | tail -n 1)
    sed "s/@VERSION@/$deb_version/; s/@ARCHITECTURE@/$architecture/; s/@GLIBC@/${glibc#GLIBC_}/
        s/@KILOBYTES@/$(du -sk usr | cut -f 1)/" "$home/scripts/debian/control" >DEBIAN/control
    install -m 755 "$home/scripts/debian/postinst" "$home/scripts/debian/prerm" "$home/scripts/debian/postrm" DEBIAN
    printf '/%s\n' etc/torc/* >DEBIAN/conffiles
    find usr -type f -exec md5sum {} + >DEBIAN/md5sums
    dpkg-deb --root-owner-group -Zgzip -z3 --build . "$1"
}

# ---- the container image ---------------------------------------------------------------------------------------------

# Prints the system's libraries that Java and the programs in bin/ need.
system_libraries() {
    java=$stage/bundle/runtime/java
    needed=$(ldd bin/* "$java/bin/java" "$java/lib/server/libjvm.so" "$java/lib/libzip.so" "$java/lib/libnio.so" |
        sed -n 's|^[^/]*\(/.*\) (0x.*|\1|p' | grep -vF "$java/" | sort -u)
    printf '%s\n' "$needed"
    # ldd cannot see what glibc and the native code in jars load later.
    libc=$(printf '%s\n' "$needed" | grep '/libc\.so')
    for library in libdl.so.2 libgcc_s.so.1 libnss_dns.so.2 libnss_files.so.2 libpthread.so.0 libresolv.so.2 \
        librt.so.1 libstdc++.so.6; do
        [ ! -f "${libc%/*}/$library" ] || printf '%s\n' "${libc%/*}/$library"
    done
}

# Records the versions and licences of the Debian packages that some files come from, where scanners of images look.
credit_packages() {
    command -v dpkg-query >/dev/null || return 0
    mkdir -p var/lib/dpkg/status.d
    for origin in $(realpath "$@" | sed 'p; s|^/usr||' | xargs dpkg-query -S 2>/dev/null |
        sed -n 's/^\([^ ,]*\): .*/\1/p' | sort -u); do
        dpkg-query -s "$origin" >"var/lib/dpkg/status.d/${origin%:*}"
        licence=/usr/share/doc/${origin%:*}/copyright
        [ ! -f "$licence" ] || install -D -m 644 "$licence" ".$licence"
    done
}

# Fills the current folder with what Torc needs of a system, from this machine.
copy_system() {
    mkdir -p bin etc usr/lib/locale
    set -- /bin/sh /bin/cat /bin/ls /bin/sleep # the launcher and the chart's hooks run them
    install "$@" bin
    for file in $(system_libraries); do
        install -D "$file" ".$file"
        set -- "$@" "$file"
    done
    credit_packages "$@"
    cp -RL /usr/lib/locale/C.* usr/lib/locale
    printf '%s\n' root:x:0:0::/:/bin/sh torc:x:10001:10001::/var/lib/torc:/bin/sh >etc/passwd
    printf '%s\n' root:x:0: torc:x:10001: >etc/group
    echo 'hosts: files dns' >etc/nsswitch.conf
    [ ! -f /etc/os-release ] || cp /etc/os-release etc
}

write_image() {
    mkdir "$stage/system"
    if [ "$base" = scratch ]; then
        cd "$stage/system" || return
        copy_system
    fi
    cd "$home" || return
    MAVEN_OPTS="${MAVEN_OPTS--XX:TieredStopAtLevel=1}" "$maven" -B -q -f scripts/image dependency:build-classpath \
        -Dmdep.outputFile="$stage/jib.classpath"
    cd "$caller" || return # a base in a file may have a relative path
    exec "$jdk/bin/java" "@$flags/common.options" -XX:TieredStopAtLevel=1 -cp "$(cat "$stage/jib.classpath")" \
        "$home/scripts/image/WriteImage.java" "$stage" "$base" "${image_name:-torc:$torc_version}" "$torc_version" "$1"
}

# ---- the command -----------------------------------------------------------------------------------------------------

read_package_options() {
    archive='' deb='' image='' image_name='' base=''
    while [ $# -gt 0 ]; do
        case $1 in
            --archive) archive=yes ;;
            --deb) deb=yes ;;
            --image) image=yes ;;
            --to=?*) target=$(cd "${1#*=}" && pwd) || die 2 "package $1 (expected: a directory)" ;;
            --name=?*) image_name=${1#*=} ;;
            --base=?*) base=${1#*=} ;;
            --name | --base)
                case ${2-} in '' | -*) die 2 "package $1 (expected: the name of an image after it)" ;; esac
                if [ "$1" = --name ]; then image_name=$2; else base=$2; fi
                shift
                ;;
            -h | --help) exec "$home/torc" package --help ;;
            *) die 2 "package $1 (expected: --archive, --deb or --image; see torc package --help)" ;;
        esac
        shift
    done
    [ -n "$image" ] || [ -z "$image_name$base" ] || die 2 "package: --name and --base need --image"
    base=${base:-scratch}
    if [ -z "$deb$image" ]; then
        archive=yes
    elif ! getconf GNU_LIBC_VERSION >/dev/null 2>&1; then
        die 69 "an image or a Debian package gets this machine's Java, so make it on Linux with glibc"
    fi
    [ -z "$deb" ] || command -v dpkg-deb >/dev/null || die 69 "package --deb needs dpkg-deb, of the package dpkg"
}

# Runs a step that writes a file, and prints the file's path: deliver WHAT FUNCTION FILE
deliver() {
    step "writing $1" "$2" "$target/$3"
    printf '%s\n' "$target/$3"
}

package() {
    read_package_options "$@"
    caller=$PWD
    need_build
    set -- "$runtime"/lib/torc-server-*.jar
    torc_version=$(basename "${1##*/torc-server-}" .jar)
    mkdir -p "$work"
    [ -w "$work" ] || die 73 "cannot write to $work"
    lock
    rm -rf "$stage"
    [ -z "$archive" ] || deliver "the archive" write_archive "torc-$torc_version.tar.gz"
    [ -z "$deb$image" ] || step "adding Java and training its start-up cache" bundle_with_java
    if [ -n "$deb" ]; then
        deb_version=$(echo "$torc_version" | tr - '~') # 1.0~SNAPSHOT is older than 1.0
        architecture=$(dpkg --print-architecture)
        deliver "the Debian package" write_deb "torc_${deb_version}_$architecture.deb"
    fi
    if [ -n "$image" ]; then
        find_maven
        deliver "the image" write_image "torc-$torc_version-image.tar"
    fi
    rm -rf "$stage"
    unlock
}

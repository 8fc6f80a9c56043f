# shellcheck shell=bash
# Sourced by .ci/run. Installs what a bare Debian machine lacks, and sets JAVA_HOME (JDK 25), jdk17 and MYSQLD.

# The major version of the JDK in $1; fails unless it has a compiler.
jdk_major() {
    [ -x "$1/bin/javac" ] && "$1/bin/javac" -version 2>&1 | sed -E 's/^javac ([0-9]+).*/\1/'
}

# Prints the first home among $2... whose JDK has the major version $1.
find_jdk() {
    local wanted=$1 home
    shift
    for home in "$@"; do
        if [ -n "$home" ] && [ "$(jdk_major "$home")" = "$wanted" ]; then
            echo "$home"
            return
        fi
    done
    return 1
}

find_jdk17() {
    find_jdk 17 "${JDK17_HOME:-}" /usr/lib/jvm/*17*
}

javac=$(readlink -f "$(command -v javac || true)" || true)
if ! JAVA_HOME=$(find_jdk 25 "${JAVA_HOME:-}" "${javac%/bin/javac}" /usr/lib/jvm/*25*); then
    echo "The build needs JDK 25. Install it, and set JAVA_HOME." >&2
    exit 2
fi
export JAVA_HOME

missing=()
find_jdk17 >/dev/null || missing+=(openjdk-17-jdk-headless)
command -v curl >/dev/null || missing+=(curl ca-certificates)
# The commands of the manual are run.
command -v jq >/dev/null || missing+=(jq)
# The network tests use `ss` and `ip netns`.
{ command -v ss && command -v ip; } >/dev/null || missing+=(iproute2)
command -v nft >/dev/null || missing+=(nftables)
# The tests of DNS discovery run a real server.
command -v dnsmasq >/dev/null || missing+=(dnsmasq-base)
# The tests of the pages use a browser.
{ command -v chromium && command -v chromedriver; } >/dev/null || missing+=(chromium chromium-driver)
# The alerts and the dashboard are tried with a real Prometheus, and the alerts' own tests run.
{ command -v promtool && command -v prometheus; } >/dev/null || missing+=(prometheus)
# Former leaders are refused by a real database. Debian keeps its programs off the PATH.
{ command -v initdb || compgen -G '/usr/lib/postgresql/*/bin/initdb'; } >/dev/null || missing+=(postgresql)
# The core package has the server's program without a system service.
{ command -v mariadbd || [ -x /usr/sbin/mariadbd ]; } >/dev/null || missing+=(mariadb-server-core)
if [ ${#missing[@]} -gt 0 ]; then
    as_root=()
    [ "$(id -u)" = 0 ] || as_root=(sudo)
    "${as_root[@]}" apt-get update
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "${missing[@]}"
fi

# Debian has no MySQL, and its mysqld is a link to MariaDB.
if [ -z "${MYSQLD:-}" ] && ! mysqld --version 2>/dev/null | grep -qv MariaDB; then
    mysql=${XDG_CACHE_HOME:-$HOME/.cache}/barrel-p2p/mysql
    if "$mysql/bin/mysqld" --version 2>/dev/null ||
        { command -v micromamba >/dev/null && micromamba create -q -y -p "$mysql" -c conda-forge mysql-server; }; then
        export MYSQLD=$mysql/bin/mysqld
    else
        echo "== MySQL: none found and none installed (needs micromamba, or set MYSQLD), its tests are skipped"
    fi
fi

jdk17=$(find_jdk17)
echo "== JDK 25: $JAVA_HOME"
echo "== JDK 17: $jdk17"

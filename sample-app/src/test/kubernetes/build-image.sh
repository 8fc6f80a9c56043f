# Usage: build-image.sh SAMPLE_JAR POSTGRESQL_DRIVER DIRECTORY
# Fills the directory that the pods see as /srv/app. The archive of classes halves the processor time of a start.
set -euo pipefail
released=$(cd "$(dirname "$0")"/../../../../src/released && pwd)
cp "$1" "$3/app.jar"
cp "$2" "$3/postgresql.jar"
cd "$3"
"$JAVA_HOME/bin/java" -Djarmode=tools -jar app.jar extract --destination app
rm app.jar
echo "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m -cp app/app.jar:postgresql.jar" > options
"$JAVA_HOME/bin/java" @options -Xlog:disable -XX:ArchiveClassesAtExit=classes.jsa -Dspring.context.exit=onRefresh \
    io.barrel.p2p.sample.SampleApplication --server.port=0
echo "-XX:SharedArchiveFile=classes.jsa io.barrel.p2p.sample.SampleApplication" >> options

# The same application on the jars of the last release, without its classes that need a type of the coming one.
mkdir previous
cp -r app postgresql.jar options previous
zcat "$released"/core.jar.gz > previous/app/lib/barrel-p2p-core-*.jar
zcat "$released"/netty-quic.jar.gz > previous/app/lib/barrel-p2p-netty-quic-*.jar
zcat "$released"/starter.jar.gz > previous/app/lib/barrel-p2p-spring-boot-starter-*.jar
mkdir classes
(cd classes && "$JAVA_HOME/bin/jar" xf ../app/app.jar)
"$JAVA_HOME/bin/jdeps" --multi-release base --missing-deps -cp "$(printf %s: previous/app/lib/barrel-p2p-*.jar)" classes |
    awk '$1 ~ /^io\.barrel\.p2p\.sample/ && $3 ~ /^io\.barrel\./ { gsub(/\./, "/", $1); print "classes/" $1 ".class" }' | xargs rm -f
"$JAVA_HOME/bin/jar" cfm previous/app/app.jar classes/META-INF/MANIFEST.MF -C classes .
rm -r classes

# These files answer the probes of a pod without the starter.
mkdir -p plain/actuator/health
touch plain/actuator/health/{liveness,readiness}
chmod -R a+rX .

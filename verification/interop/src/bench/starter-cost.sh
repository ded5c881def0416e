#!/usr/bin/env bash
# What the starter adds to an application with spring-boot-starter-webmvc and -actuator: jars, and time to start.
# Usage: starter-cost.sh [PAIRS [cds|aot]], after ./mvnw -DskipTests package. Starts with and without take turns.
#   CLASSES=3000  the application has so many classes of its own, in the package that Spring looks through
#   CORES=1       so many cores
#   STEPS=true    shows which steps of the start take the main thread longer; this works on a busy machine, too
#   JAVA=..., JAVA_OPTS=...
# With cds each kind starts from a class-data archive of its own, with aot (Java 25) from an AOT cache.
# Single starts differ by a quarter, so compare medians of 20 pairs or more, on a machine that does nothing else.
# Only the memory that the main thread asks for hardly differs, even on a busy machine: a few pairs show what a change does.
set -euo pipefail
cd "$(dirname "$0")/../../../.."
runs=${1:-10}
archive=${2:-none}
java=${JAVA:-java}
classes=${CLASSES:-0}
cores=${CORES:-$(nproc)}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

unzip -q sample-app/target/sample-app.jar 'BOOT-INF/lib/*' -d "$work"
mkdir -p "$work/with" "$work/without" "$work/classes"
for jar in "$work"/BOOT-INF/lib/*.jar; do
  case $(basename "$jar") in
    spring-cloud-*) ;; # the sample's, for its load-balanced calls
    spring-*websocket-* | spring-messaging-*) ;; # the sample's, for its chat
    memberlist-* | msgpack-*) mv "$jar" "$work/with" ;;
    *) mv "$jar" "$work/without" ;;
  esac
done
echo "jars added:"
(cd "$work/with" && ls -l | awk 'NR > 1 { print "  " $5, $9; sum += $5 } END { print "  " sum, "bytes in all" }')

mkdir -p "$work/src/app"
for number in $(seq "$classes"); do
  echo "package app; class Own$number { String text() { return \"$number\"; } }" > "$work/src/app/Own$number.java"
done
cp verification/interop/src/bench/App.java "$work/src/app"
javac -proc:none -cp "$work/without/*" -d "$work/classes" "$work"/src/app/*.java
jar cf "$work/app.jar" -C "$work/classes" .

class_path() {
  echo "$work/app.jar" "$work"/without/*.jar $([ "$1" = with ] && echo "$work"/with/*.jar) | tr ' ' ':'
}
start() {
  local kind=$1
  shift
  taskset -c "0-$((cores - 1))" "$java" ${JAVA_OPTS:-} "-Dsteps=${STEPS:-false}" "$@" -cp "$(class_path "$kind")" app.App --server.port=0 --memberlist.bind-addr=127.0.0.1 --memberlist.bind-port=0
}
options() {
  case $archive in
    cds) echo "-XX:$([ "$2" = make ] && echo ArchiveClassesAtExit || echo SharedArchiveFile)=$work/$1.jsa" ;;
    aot) echo "-XX:$([ "$2" = make ] && echo AOTCacheOutput || echo AOTCache)=$work/$1.aot" ;;
  esac
}
for kind in without with; do
  if [ "$archive" != none ]; then
    start "$kind" $(options "$kind" make) > /dev/null 2>&1
  fi
done
for _ in $(seq "$runs"); do
  for kind in without with; do
    start "$kind" $(options "$kind" use) > "$work/output"
    awk '/^took/ { print $2, $3, $4, $5 }' "$work/output" >> "$work/$kind.txt"
    grep '^step' "$work/output" >> "$work/$kind-steps.txt" || true
  done
done
median() {
  cut -d' ' -f"$2" "$1" | sort -n | awk '{ a[NR] = $1 } END { print (NR % 2) ? a[(NR + 1) / 2] : (a[NR / 2] + a[NR / 2 + 1]) / 2 }'
}
titles=("" "from the start of the process until the application runs, ms:" "CPU time until then, ms:" "CPU time of the main thread, ms:" "memory that the main thread has asked for, KB:")
for column in 1 2 3 4; do
  echo "${titles[column]}"
  without=$(median "$work/without.txt" "$column")
  with=$(median "$work/with.txt" "$column")
  echo "  without $without, with $with, median of $runs each; $(awk "BEGIN { printf \"%.1f %%\", 100 * ($with - $without) / $without }") more"
done
if [ "${STEPS:-false}" = true ]; then
  echo "CPU time of the main thread that steps take more, ms on average:"
  awk -v runs="$runs" '
    { sign = FILENAME ~ /without/ ? -1 : 1; time = $2; $1 = $2 = ""; sub(/@[0-9a-f]+$/, ""); more[$0] += sign * time / runs / 1000 }
    END { for (step in more) if (more[step] >= 1) printf "%7.1f %s\n", more[step], step }' "$work/without-steps.txt" "$work/with-steps.txt" | sort -rn | head -20
fi

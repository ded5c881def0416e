#!/usr/bin/env bash
# Builds images.tar from the programs of this machine, so that nothing is pulled: images.sh CLASS_PATH_ENTRY...
set -euo pipefail

mkdir -p root/{app,bin,etc,tmp}
"$JAVA_HOME/bin/jlink" --add-modules java.se,jdk.management,jdk.naming.dns,jdk.net,jdk.unsupported --output root/jre
root/jre/bin/java -Xshare:dump >/dev/null
cp "$(command -v tini-static)" "$(command -v prometheus-alertmanager)" /bin/sleep root/bin
cp -r --parents /usr/share/prometheus/alertmanager root
ldd root/jre/bin/java root/jre/lib/{server/libjvm,libzip}.so | grep -oE '[[:space:]]/(usr/)?lib[^ ]+' | sort -u | xargs cp -L --parents -t root
echo 'hosts: files dns' >root/etc/nsswitch.conf
echo '{route: {receiver: nobody}, receivers: [{name: nobody}]}' >root/etc/alertmanager.yml
folders=0
for entry in "$@"; do
  if [ -d "$entry" ]; then
    "$JAVA_HOME/bin/jar" -c0f "root/app/folder-$((++folders)).jar" -C "$entry" .
  else
    cp "$entry" root/app
  fi
done
tar -C root -cf layer.tar .

# All images have the same layer. Prints the entry of the manifest: image NAME COMMAND...
image() {
  local command
  command=$(printf '"%s",' "${@:2}")
  printf '{"architecture": "%s", "os": "linux", "config": {"Entrypoint": [%s]}, "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}' \
    "$(dpkg --print-architecture)" "${command%,}" "$layer" >"${1#*/}.json"
  printf '{"Config": "%s.json", "RepoTags": ["%s:latest"], "Layers": ["layer.tar"]}' "${1#*/}" "$1"
}

layer=$(sha256sum layer.tar | cut -d ' ' -f 1)
printf '[%s, %s, %s]' \
  "$(image example/orders /jre/bin/java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx200m -cp '/app/*' io.memberlist.containers.orders.Orders)" \
  "$(image example/pause /bin/tini-static -- /bin/sleep infinity)" \
  "$(image prom/alertmanager /bin/prometheus-alertmanager --config.file=/etc/alertmanager.yml --storage.path=/tmp)" >manifest.json
tar -cf images.tar ./*.json layer.tar --transform 's#^\./##'
rm -r root layer.tar ./*.json

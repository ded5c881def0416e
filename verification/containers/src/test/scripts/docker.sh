# shellcheck shell=bash
# Starts a Docker engine that has the images.

# The machine's own configuration could name another folder or socket.
echo '{}' >daemon.json
dockerd --config-file daemon.json --data-root "$PWD/docker" --dns "$ADDRESS" --oom-score-adjust 0 >dockerd.log 2>&1 &
until docker info >/dev/null 2>&1; do
  kill -0 $!
  sleep 1
done
docker load --input images.tar

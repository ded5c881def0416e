# shellcheck shell=bash
# Starts a Kubernetes cluster of one node that has the images, with the name server's usual cache of 30 seconds.

start() {
  "$@" >"$1.log" 2>&1 &
}

# Waits for a command to succeed, as long as the program runs that was started last.
await() {
  until "$@" >/dev/null 2>&1; do
    kill -0 $!
    sleep 1
  done
}

token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >tokens
openssl genrsa -out account.key 2048
mkdir .kube networks
cat >.kube/config <<END
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "https://127.0.0.1:6443", insecure-skip-tls-verify: true}}]
users: [{name: test, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: test}}]
current-context: test
END
cat >containerd.toml <<END
version = 2
root = "$PWD/containerd"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "docker.io/example/pause:latest"
restrict_oom_score_adj = true
disable_apparmor = true
disable_hugetlb_controller = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "$CNI_PATH"
conf_dir = "$PWD/networks"
END
cat >networks/pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [
  {"type": "bridge", "isDefaultGateway": true, "ipam": {"type": "host-local", "ranges": [[{"subnet": "10.244.0.0/24"}]]}}]}
END
cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
podLogsDir: $PWD/pods
clusterDNS: [$ADDRESS]
clusterDomain: cluster.local
resolvConf: ""
authentication: {webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
# The machine's memory, disk and firewall are not the node's to manage.
failSwapOn: false
failCgroupV1: false
cgroupsPerQOS: false
enforceNodeAllocatable: []
oomScoreAdj: 0
makeIPTablesUtilChains: false
imageGCHighThresholdPercent: 100
evictionHard: {nodefs.available: 0%, imagefs.available: 0%}
END
cat >Corefile <<END
.:53 {
  bind $ADDRESS
  kubernetes cluster.local {
    kubeconfig $PWD/.kube/config test
    ttl 30
  }
  cache 30
}
END

start etcd --unsafe-no-fsync
start containerd --config containerd.toml
await ctr version
ctr -n k8s.io images import images.tar
start kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certificates --advertise-address "$ADDRESS" \
  --service-cluster-ip-range 10.96.0.0/24 --token-auth-file tokens --service-account-issuer test \
  --service-account-key-file account.key --service-account-signing-key-file account.key
await kubectl get --raw /readyz
start kube-scheduler --kubeconfig .kube/config --leader-elect=false --secure-port 0
start coredns -conf Corefile -pidfile coredns.pid
start kubelet --kubeconfig .kube/config --config kubelet.yaml --node-ip "$ADDRESS"
await kubectl get node host
start kube-controller-manager --kubeconfig .kube/config --leader-elect=false --secure-port 0 \
  --service-account-private-key-file account.key --root-ca-file certificates/apiserver.crt
await kubectl get serviceaccount default

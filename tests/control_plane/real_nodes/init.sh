#!/bin/sh
# Process 1 of a node. The kernel's command line sets $node to 1, 2 or 3. The control plane is at 10.10.0.1.
export PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/applets GOGC=400
address=10.10.0.1$node

for filesystem in proc:/proc sysfs:/sys devtmpfs:/dev tmpfs:/run devpts:/dev/pts tmpfs:/dev/shm cgroup2:/sys/fs/cgroup; do
  mkdir -p "${filesystem#*:}"
  mount -t "${filesystem%:*}" none "${filesystem#*:}"
done
mount --make-rshared /
modprobe -a virtio_net virtio_rng overlay veth nf_conntrack

hostname "n$node"
ip link set lo up
ip link set eth0 up
ip address add "$address/24" dev eth0
ip route add default via 10.10.0.1
for peer in 1 2 3; do
  [ "$peer" = "$node" ] || ip route add "10.244.$peer.0/24" via "10.10.0.1$peer"
done
# A redirect would let the client bypass kube-proxy.
sysctl -q -w net.ipv4.ip_forward=1 net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.eth0.send_redirects=0

# Predicted durations compare the scheduler's clock with the kubelet's.
/usr/sbin/rdate -n -s 10.10.0.1
while sleep 60; do /usr/sbin/rdate -n -s -a 10.10.0.1; done &

mkdir -p /etc/cni/net.d
printf '%032d\n' "$node" > /etc/machine-id
echo 'root:x:0:0::/:/bin/sh' > /etc/passwd
echo 'root:x:0:' > /etc/group
echo '127.0.0.1 localhost' > /etc/hosts
touch /etc/resolv.conf
cat > /etc/cni/net.d/pods.conflist << END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [
  {"type": "ptp", "ipam": {"type": "host-local", "subnet": "10.244.$node.0/24", "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
# Under emulation, runc needs seconds to start a container, so crun replaces it.
cat > /etc/containerd.toml << END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "test.invalid/pause:1"
disable_apparmor = true
cni = {bin_dir = "/usr/lib/cni"}
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options = {BinaryName = "/usr/bin/crun"}
END
cat > /etc/kubeconfig << END
{"apiVersion": "v1", "kind": "Config", "current-context": "test",
 "clusters": [{"name": "test", "cluster": {"server": "https://10.10.0.1:6443", "insecure-skip-tls-verify": true}}],
 "users": [{"name": "admin", "user": {"token": "admin"}}],
 "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}]}
END
cat > /etc/kubelet.json << END
{"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration",
 "cgroupDriver": "cgroupfs", "resolvConf": "", "enableServer": false}
END

# The console is slow, so it gets only the last lines of a program that exits.
start() {
  { "$@" > "/var/log/$1.log" 2>&1; echo "$1 exited"; tail "/var/log/$1.log"; } &
}

start containerd --config /etc/containerd.toml
until [ -S /run/containerd/containerd.sock ]; do sleep 1; done
for image in /images/*.tar; do ctr --namespace k8s.io images import "$image"; done
set -- kubelet --config /etc/kubelet.json --kubeconfig /etc/kubeconfig --node-ip "$address"
if [ "$node" = 3 ]; then
  # This node routes all Service traffic, and runs no pod.
  start kube-proxy --kubeconfig /etc/kubeconfig --cluster-cidr 10.244.0.0/16 --bind-address "$address"
  set -- "$@" --register-with-taints gateway=:NoSchedule
fi
start "$@"
while sleep 60; do :; done

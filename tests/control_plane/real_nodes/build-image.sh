#!/usr/bin/env bash
# Usage: build-image.sh PROGRAMS OUTPUT
# Writes a node's kernel, initrd and disk to OUTPUT. PROGRAMS has kubelet, kube-proxy and server.
# Debian's packages are only unpacked, so nothing is installed on the host.
set -euo pipefail
programs=$1 output=$2
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/root
PATH=$PATH:/usr/sbin:/sbin
mkdir -p "$root" "$work/packages" "$work/initrd/"{dev,root,modules}

unpack_packages() {
  local kernel names
  cd "$work/packages"
  kernel=$(apt-cache depends linux-image-cloud-amd64 | sed -n 's/.*Depends: \(linux-image.*\)/\1/p')
  # An empty status file makes apt list the dependencies that the host has, too.
  touch status
  names=$(apt-get install --simulate --no-install-recommends -o Dir::State::status="$PWD/status" \
    busybox-static conntrack containerd containernetworking-plugins crun iproute2 iptables kmod mount rdate |
    awk '$1 == "Inst" {print $2}')
  # shellcheck disable=SC2086
  apt-get download -qq $names "$kernel"
  for package in *.deb; do dpkg-deb --extract "$package" "$root"; done
}

# container_image NAME PROGRAM ENTRYPOINT: writes an image with one file, in the format of `docker save`.
container_image() {
  local folder=$work/image-$1 digest
  mkdir "$folder"
  tar -cf "$folder/layer.tar" -C "$(dirname "$2")" "$(basename "$2")"
  digest=$(sha256sum "$folder/layer.tar" | cut -d' ' -f1)
  printf '{"architecture": "amd64", "os": "linux", "config": {"Entrypoint": %s},
    "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}' "$3" "$digest" > "$folder/config.json"
  printf '[{"Config": "config.json", "RepoTags": ["test.invalid/%s:1"], "Layers": ["layer.tar"]}]' "$1" > "$folder/manifest.json"
  tar -cf "$root/images/$1.tar" -C "$folder" config.json layer.tar manifest.json
}

write_disk() {
  cd "$root"
  mv boot/vmlinuz-* "$output/kernel"
  rm -rf boot usr/share/{doc,locale,man}
  mkdir -p applets dev images proc run sys tmp usr/local/bin var/log
  # These links are made by the packages' install scripts, which do not run.
  ln -sfn /run var/run
  ln -s busybox bin/sh
  for name in $(bin/busybox --list); do ln -s /bin/busybox "applets/$name"; done
  for name in ip{,6}tables{,-save,-restore}; do ln -s xtables-nft-multi "usr/sbin/$name"; done
  (exec -a depmod bin/kmod --basedir "$root" "$(ls lib/modules)")
  cp "$programs/kubelet" "$programs/kube-proxy" usr/local/bin
  install "$here/init.sh" init
  container_image pause "$root/bin/busybox" '["/busybox", "sleep", "86400"]'
  container_image server "$programs/server" '["/server"]'
  mke2fs -q -t ext4 -d "$root" "$output/disk" 2G
}

# The kernel has ext4 built in, but needs modules to find the disk. They are listed in the order of their dependencies.
write_initrd() {
  local modules=(virtio_ring virtio virtio_pci_legacy_dev virtio_pci_modern_dev virtio_pci virtio_blk)
  cd "$work/initrd"
  cp "$root/bin/busybox" .
  for name in "${modules[@]}"; do find "$root/lib/modules" -name "$name.ko" -exec cp {} modules \;; done
  cat > init << SCRIPT
#!/busybox sh
/busybox mount -t devtmpfs dev /dev
for name in ${modules[*]}; do /busybox insmod /modules/\$name.ko; done
until /busybox mount -t ext4 -o noatime /dev/vda /root; do /busybox sleep 1; done
exec /busybox switch_root /root /init
SCRIPT
  chmod +x init
  find . | ./busybox cpio -o -H newc > "$output/initrd"
}

unpack_packages
write_disk
write_initrd

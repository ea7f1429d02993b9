//go:build real_nodes

// Package controlplane keeps the dependencies of the node programs in go.mod. They are not tools, because only the suite
// with real nodes builds them.
package controlplane

import (
	_ "k8s.io/kubernetes/cmd/kube-proxy/app"
	_ "k8s.io/kubernetes/cmd/kubelet/app"
)

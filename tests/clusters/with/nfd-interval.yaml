{apiVersion: v1, kind: ConfigMap, metadata: {name: nfd, namespace: ai}, data: {nfd-worker.conf: '{core: {sleepInterval: 2m}, sources: {pci: {deviceLabelFields: [vendor]}}}'}}

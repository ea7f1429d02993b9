{apiVersion: v1, kind: ConfigMap, metadata: {name: nfd, namespace: ai}, data: {nfd-worker.conf: '{sources: {pci: {deviceLabelFields: [vendor, device]}}}'}}

{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app}, spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {
        labels: {app: web}}, spec: {containers: [{name: main, image: 'app:1'}], securityContext: {sysctls: [{name: net.ipv4.ip_unprivileged_port_start,
              value: '0'}]}}}}}

# Key bindings for k9s: copy to $XDG_CONFIG_HOME/k9s/plugins.yaml, or into the folder k9s/plugins beside it.
# Shift-H on a node or a pod asks about draining that node; elsewhere it asks about GPUStack's install.
# Shift-K on a node asks about its failure; on a Deployment it audits the cluster.
# Names are handed over as arguments, so that none is read as part of a script; $0 is the kubeconfig that k9s uses.
plugins:
  gpustack-ha-node:
    shortCut: Shift-H
    description: "HA: drain preflight"
    scopes: [nodes]
    command: sh
    background: false
    # The pager keeps the answer on the screen: k9s closes a plugin's screen when it ends.
    args: [-c, 'export KUBECONFIG="$0" COLUMNS="$(tput cols)"; kubectl gpustack-ha drain-preflight "$@" --color=always 2>&1 | less -RKS', $KUBECONFIG, $NAME, --context, $CONTEXT]
  gpustack-ha-failure:
    shortCut: Shift-K
    description: "HA: node failure"
    scopes: [nodes]
    command: sh
    background: false
    args: [-c, 'export KUBECONFIG="$0" COLUMNS="$(tput cols)"; kubectl gpustack-ha node-failure "$@" --color=always 2>&1 | less -RKS', $KUBECONFIG, $NAME, --context, $CONTEXT]
  gpustack-ha-placement:
    shortCut: Shift-W
    description: "HA: placement"
    scopes: [nodes]
    command: sh
    background: false
    args: [-c, 'export KUBECONFIG="$0" COLUMNS="$(tput cols)"; kubectl gpustack-ha placement "$@" --color=always 2>&1 | less -RKS', $KUBECONFIG, --context, $CONTEXT]
  gpustack-ha-pod:
    shortCut: Shift-H
    description: "HA: drain preflight of its node"
    scopes: [pods]
    command: sh
    background: false
    args: [-c, 'export KUBECONFIG="$0" COLUMNS="$(tput cols)"; kubectl gpustack-ha drain-preflight "$@" --color=always 2>&1 | less -RKS', $KUBECONFIG, $COL-NODE, --context, $CONTEXT]
  gpustack-ha-deployment:
    shortCut: Shift-H
    description: "HA: placement"
    scopes: [deployments]
    command: sh
    background: false
    args: [-c, 'export KUBECONFIG="$0" COLUMNS="$(tput cols)"; kubectl gpustack-ha placement "$@" --color=always 2>&1 | less -RKS', $KUBECONFIG, --context, $CONTEXT]
  gpustack-ha-audit:
    shortCut: Shift-K
    description: "HA: audit"
    scopes: [deployments]
    command: sh
    background: false
    args: [-c, 'export KUBECONFIG="$0" COLUMNS="$(tput cols)"; kubectl gpustack-ha audit "$@" --color=always 2>&1 | less -RKS', $KUBECONFIG, --context, $CONTEXT]
  gpustack-ha-budget:
    shortCut: Shift-H
    description: "HA: disruption budgets"
    scopes: [poddisruptionbudgets]
    command: sh
    background: false
    args: [-c, 'export KUBECONFIG="$0" COLUMNS="$(tput cols)"; kubectl gpustack-ha pdb "$@" --color=always 2>&1 | less -RKS', $KUBECONFIG, --context, $CONTEXT]
  gpustack-ha-lease:
    shortCut: Shift-H
    description: "HA: leases"
    scopes: [leases]
    command: sh
    background: false
    args: [-c, 'export KUBECONFIG="$0" COLUMNS="$(tput cols)"; kubectl gpustack-ha leases "$@" --color=always 2>&1 | less -RKS', $KUBECONFIG, --context, $CONTEXT]

# cat of two files without ---. The first object is dropped without a word; -f reads both. A refusal is right, too.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '4', memory: 16Gi}}
run:
  shop/web: {on: [n1, n2], hashed: true, requests: {cpu: 500m}, container: {name: web, image: 'example.com/web:1'}, startup: 20}
cases:
  no separator:
    ask: [rollout-preflight, --with, tests/clusters/with/no-separator.yaml]
    exit: 2
    says: put `---` between them

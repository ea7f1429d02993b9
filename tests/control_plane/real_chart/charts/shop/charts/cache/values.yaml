controller:
  replicas: 1
  pdb: {}

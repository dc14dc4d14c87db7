resources: [all.yaml, namespaces.yaml]
labels: [{pairs: {fleet: north}}]

resources:
- access.yaml
- account.yaml
buildMetadata: [managedByLabel]
sortOptions: {order: fifo}
crds: []

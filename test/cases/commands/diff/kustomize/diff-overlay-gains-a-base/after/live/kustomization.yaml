namespace: shop
resources: [role.yaml, ../base]

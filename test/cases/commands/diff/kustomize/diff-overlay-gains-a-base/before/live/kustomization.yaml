namespace: shop
resources: [role.yaml]

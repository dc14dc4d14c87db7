namespace: shop
resources: [../../middle]
components: [../../tools]

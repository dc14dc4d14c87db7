namespace: perry
resources: [../base]

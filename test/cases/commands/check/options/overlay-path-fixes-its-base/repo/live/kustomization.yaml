resources: [../base, ../../outside]

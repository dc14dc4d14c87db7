policy:
  enabled: false
  metrics: false
metrics:
  port: 9090

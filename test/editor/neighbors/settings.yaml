server:
  defaults: &defaults
    timeout: 30
  routes:
    - path: /orders
      <<: *defaults
    - path: /stock
logging:
  level: debug

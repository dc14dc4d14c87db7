db:
  port: 5432
  clients: [web]

db:
  port: 5432
  client: web

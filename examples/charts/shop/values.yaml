client: web
port: 5432

resources:
- access.yaml
- account.yaml
openapi:
  path: schema.json

resources: ["https://a.example.com:4711/app@1.0/role.yaml"]

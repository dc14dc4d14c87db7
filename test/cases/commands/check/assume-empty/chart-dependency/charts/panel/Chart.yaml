apiVersion: v2
name: panel
version: 1.0.0
dependencies: [{name: cache, version: 1.0.0, repository: https://charts.example.org}]

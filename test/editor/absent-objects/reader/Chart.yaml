apiVersion: v2
name: reader
version: 1.0.0
dependencies:
  - name: common
    version: 1.0.0
    repository: https://charts.example.com

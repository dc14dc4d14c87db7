apiVersion: v2
name: bootstrap
version: 1.0.0

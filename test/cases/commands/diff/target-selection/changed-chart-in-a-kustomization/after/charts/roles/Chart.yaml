apiVersion: v2
name: roles
version: 1.0.0

apiVersion: v2
name: backup-operator
version: 0.1.0

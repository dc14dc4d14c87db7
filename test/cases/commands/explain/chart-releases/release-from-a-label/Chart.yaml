apiVersion: v2
name: port
version: 1.0.0

apiVersion: v2
name: LampLighter
version: 1.0.0

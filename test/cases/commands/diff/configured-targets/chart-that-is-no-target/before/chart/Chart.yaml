apiVersion: v2
name: porter
version: 1.0.0

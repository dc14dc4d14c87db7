apiVersion: v2
name: kiln
version: 1.2.0

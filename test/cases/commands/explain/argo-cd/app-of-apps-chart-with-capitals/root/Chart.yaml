apiVersion: v2
name: Shop
version: 1.0.0

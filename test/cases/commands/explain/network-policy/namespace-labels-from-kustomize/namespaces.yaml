apiVersion: v1
kind: Namespace
metadata: {name: dock}
---
apiVersion: v1
kind: Namespace
metadata: {name: pier}

apiVersion: v1
kind: ServiceAccount
metadata:
  name: controller
  namespace: backup-system

# No NetworkPolicy can open production pods to tests, or close them to monitoring.
# expect: sandbox/(app=probe) -> market/web 8080 => denied
# expect: monitoring/(app=prometheus) -> market/web 9090 => allowed
apiVersion: policy.networking.k8s.io/v1alpha2
kind: ClusterNetworkPolicy
metadata:
  name: production
spec:
  tier: Admin
  priority: 10
  subject:
    namespaces:
      matchLabels:
        environment: production
  ingress:
    - name: monitoring
      action: Accept
      from:
        - namespaces:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
    - name: no-tests
      action: Deny
      from:
        - namespaces:
            matchLabels:
              environment: test

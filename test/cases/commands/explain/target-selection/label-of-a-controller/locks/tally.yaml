apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: tally, namespace: quay }
spec:
  podSelector: { matchLabels: { batch.kubernetes.io/job-name: tally } }
  policyTypes: [Egress]

apiVersion: v1
kind: Pod
metadata: {name: ledger, namespace: ferry, labels: {app: ledger}}
spec: {containers: [{name: main, image: example.com/tool:1}]}
---
apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata: {name: ledger, namespace: ferry}
spec:
  endpointSelector: {matchLabels: {app: ledger}}
  ingress:
    - fromEndpoints:
        - matchLabels: {app: gate}

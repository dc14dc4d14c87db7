apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata: {name: shed, namespace: yard}
spec:
  endpointSelector: {matchLabels: {app: shed}}
  ingress: [{fromEndpoints: [{matchLabels: {app: gate}}]}]

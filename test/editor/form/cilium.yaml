apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata: {name: courier, namespace: mail}
spec:
  endpointSelector:
    matchLabels: {app: courier}
  egress:
    - toEntities: [world]
      toPorts:
        - ports:
            - {port: "443", protocol: TCP}

apiVersion: cilium.io/v2alpha1
kind: CiliumCIDRGroup
metadata: { name: harbor }
spec: { externalCIDRs: [192.0.2.0/24] }

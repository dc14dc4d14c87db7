apiVersion: apiextensions.crossplane.io/v1
kind: CompositeResourceDefinition
metadata:
  name: batchs.pottery.example
spec:
  group: pottery.example
  names: {kind: Batchs, plural: batchs}

resources: [pod.yaml, policies]

apiVersion: v1
kind: Pod
metadata: {name: agent, namespace: yard}
spec: {hostNetwork: true, containers: [{name: main, image: example.org/agent:1}]}

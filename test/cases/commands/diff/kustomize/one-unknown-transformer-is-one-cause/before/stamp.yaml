apiVersion: example.com/v1
kind: Stamp
metadata: {name: stamp}
text: old

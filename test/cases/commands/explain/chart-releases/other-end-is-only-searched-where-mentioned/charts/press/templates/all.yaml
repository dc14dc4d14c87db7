apiVersion: v1
kind: Pod
metadata:
  name: {{ print "mi" "ll" }}
  labels: {app: mill}
spec:
  containers: [{name: main, image: main}]

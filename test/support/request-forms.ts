/** Valid requests in addition to those that docs/requests.md shows. They are also seeds for the fuzzer. */
export const REQUEST_FORMS: readonly string[] = [
  'GET /api/v1/namespaces/kube-system/pods/x/log?follow=true as alice groups dev,ops',
  'POST /apis/apps/v1/namespaces/shop/deployments as alice',
  'GET /api/v1/pods?watch=true as system:serviceaccount:ops:backup',
  'GET /healthz',
  'GET /api/v1/nodes as nobody',
  'list secrets -A --as alice',
  'list secrets -n "*" --as alice',
  'create deployments.apps in shop as alice groups dev',
  'update deployments.apps/scale web -n shop',
  'deletecollection pods -n shop',
  'kubectl logs web-0 -n shop',
  'kubectl exec web-0 -n shop -- sh',
  'kubectl scale deployment web --replicas 3 -n shop',
  'kubectl get pods --user alice',
  'kubectl get --raw /healthz',
  `apiVersion: audit.k8s.io/v1
kind: Event
stage: ResponseComplete
verb: delete
requestURI: /api/v1/namespaces/shop/pods/web-0
user: {username: alice, groups: [dev, "system:authenticated"]}
objectRef: {resource: pods, namespace: shop, name: web-0, apiVersion: v1}
`,
  `apiVersion: authorization.k8s.io/v1
kind: SubjectAccessReview
spec:
  user: alice
  groups: [dev]
  resourceAttributes: {verb: get, resource: pods, subresource: log, namespace: shop, name: web-0}
`,
  `verb: get
resource: pods
subresource: log
namespace: shop
name: web-0
user: alice
groups: [dev]
`,
  '{"verb": "get", "path": "/healthz", "user": {"name": "alice", "groups": ["dev"]}}',
  'shop/web -> db/postgres TCP 5432',
  '10.0.0.7 -> shop/(app=web) 80',
  '172.17.1.5 -> role=db 6379',
  'shop/(app=web,tier=front) -> 1.1.1.1 UDP 53',
  'shop/deployment/web -> db/statefulset/postgres 5432',
  '[2001:db8::7] -> shop/web-0 8080',
  `from: {namespace: shop, podName: web-0}
to: {namespace: db, workload: {kind: StatefulSet, name: postgres}}
protocol: TCP
port: 5432
`,
  '{"from": {"ip": "10.0.0.7"}, "to": {"namespace": "shop", "podLabels": {"app": "web"}, "namespaceLabels": {"area": "store"}}, "protocol": "TCP", "port": 8080}',
  'mount shop/web-0 volume data apiserver 1.36 kubelet 1.34',
  'mount shop/web-0 volume data selinux',
  `pod: {namespace: shop, name: web-0, uid: 6f2c1e0a-2b7d-4a53-9b1e-0c1d2e3f4a5b, serviceAccountName: web, fsGroup: 2000}
volume:
  type: persistent
  driver: files.csi.example.com
  name: data
  pvName: pvc-11aa22bb
  volumeHandle: vol-7
  fsType: ext4
  accessModes: [ReadWriteOnce]
  volumeAttributes: {tier: fast}
cluster: {apiserver: "1.36", kubelet: "1.34"}
node: {selinux: true}
driverCapabilities: [PUBLISH_UNPUBLISH_VOLUME, STAGE_UNSTAGE_VOLUME, VOLUME_MOUNT_GROUP]
`,
  'kubectl exec web-0 -n shop',
]

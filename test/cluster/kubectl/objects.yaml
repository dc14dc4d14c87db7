# The objects of commands.yaml. There are no controllers, so the statuses are written here.
# Each run replaces "shop" with a name of its own, so the name of a cluster-scoped object has to contain that word.

configmap:
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: settings, labels: {app: web}}
  data: {color: blue}
secret:
  apiVersion: v1
  kind: Secret
  metadata: {name: login}
  stringData: {password: example}
serviceaccount:
  apiVersion: v1
  kind: ServiceAccount
  metadata: {name: robot}
event:
  apiVersion: v1
  kind: Event
  metadata: {name: started}
  involvedObject: {kind: Pod, name: web-0, namespace: shop}
node:
  apiVersion: v1
  kind: Node
  metadata: {name: shop-node}
cordoned-node:
  apiVersion: v1
  kind: Node
  metadata: {name: shop-node}
  spec: {unschedulable: true}
pod:
  apiVersion: v1
  kind: Pod
  metadata: {name: web-0, labels: {app: web}}
  # Without a grace period, kube-apiserver deletes the pod at once.
  spec: &pod {nodeName: shop-node, terminationGracePeriodSeconds: 0, containers: [{name: main, image: web}]}
  status: {phase: Running, containerStatuses: [{name: main, state: {running: {}}}]}
system-pod:
  apiVersion: v1
  kind: Pod
  metadata: {name: shop-dns, namespace: kube-system}
  spec: *pod
daemon-pod:
  apiVersion: v1
  kind: Pod
  metadata:
    name: agent-0
    ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: agent, uid: "1", controller: true}]
  spec: *pod
finalized-configmap:
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: settings, finalizers: [example.com/keep]}
service:
  apiVersion: v1
  kind: Service
  metadata: {name: front}
  spec: {selector: {app: web}, ports: [{port: 80}]}
ingress:
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: entry}
  spec: {defaultBackend: {service: {name: front, port: {number: 80}}}}

deployment:
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec: &workload
    selector: {matchLabels: {app: web}}
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: web}]}}
paused-deployment:
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec: {<<: *workload, paused: true}
configured-deployment:
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    <<: *workload
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - {name: main, image: web, env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]}
replicaset:
  apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: web-1
    labels: {app: web}
    annotations: {deployment.kubernetes.io/revision: "1"}
    # OWNER is the uid of the object before this one.
    ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: OWNER, controller: true}]
  spec:
    <<: *workload
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: old}]}}
daemonset:
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent}
  spec: *workload
controllerrevision:
  apiVersion: apps/v1
  kind: ControllerRevision
  metadata:
    name: agent-1
    labels: {app: web}
    ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: agent, uid: OWNER, controller: true}]
  revision: 1
  data: {spec: {template: {spec: {containers: [{name: main, image: old}]}}}}
cronjob:
  apiVersion: batch/v1
  kind: CronJob
  metadata: {name: backup}
  spec:
    schedule: "0 0 * * *"
    jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: backup}]}}}}

role:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: reader}
  rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]
# Anyone who can write roles can write this one.
empty-role:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: empty, namespace: shop}
rolebinding:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: nothing}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: empty}
csr:
  apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  metadata: {name: shop-client}
  spec:
    signerName: example.com/signer
    usages: [client auth]
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHTE1EOENBUUF3RERFS01BZ0dBMVVFQXd3QllUQXFNQVVHQXl0bGNBTWhBTXVuMTQ1SEFxTk1YcHZoalZnYwpjSnViTE1henVDRHExM3A5OEQ5S0hxdENvQUF3QlFZREsyVndBMEVBeFl1OXg0dDVsYkFwNVBrTC8rWWFDS1EyCmRNZnFsdUJIZ2o2Z3hGcitJUk1hTUpTaWhVTWZtVlU2Rkx3WlkxSGFQS21tZE5IMFFidFFPWC9xb0YyQ0F3PT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==

pod-metrics:
  apiVersion: metrics.k8s.io/v1beta1
  kind: PodMetrics
  metadata: {name: web-0}
node-metrics:
  apiVersion: metrics.k8s.io/v1beta1
  kind: NodeMetrics
  metadata: {name: shop-node}

# Command lines for kubectl, in the namespace "shop". The type Command in commands.ts describes the fields.

# Reading
- {line: get pods}
- {line: get pods -A}
- {line: get pod web-0, objects: [pod]}
- {line: get pod web-0, when: missing, isNotFound: true}
- {line: get pods --field-selector metadata.name=web-0}
- {line: get namespace shop}
- {line: get deploy web --subresource scale, objects: [deployment]}
- {line: get --raw /livez/ping}
- {line: get configmaps --watch -o yaml, objects: [configmap], change: &green {path: /api/v1/namespaces/shop/configmaps/settings, patch: {data: {color: green}}}, until: green}
- {line: get configmap settings --watch-only -o yaml, objects: [configmap], change: *green, until: green}
- {line: describe configmap settings, objects: [configmap]}
- {line: describe configmap settings, when: missing, isNotFound: true}
- {line: describe node shop-node, when: missing, isNotFound: true}
- {line: describe secrets, objects: [secret]}
- {line: describe cronjob backup, objects: [cronjob]}
- {line: describe deploy web, objects: [deployment]}
- {line: describe daemonset agent, objects: [daemonset]}
- {line: describe service front, objects: [service]}
- {line: describe ingress entry, objects: [ingress, service]}
- {line: describe namespace shop}
- {line: describe node shop-node, objects: [node]}
- {line: events, since: 26}
- {line: events --watch, since: 26, objects: [event], change: {path: /api/v1/namespaces/shop/events/started, patch: {message: again}}, until: again}
- {line: top pod, objects: [pod-metrics]}
- {line: top node shop-node, objects: [node, node-metrics]}
- {line: cluster-info}
- {line: cluster-info -n shop}
- {line: cluster-info dump, objects: [node, pod, system-pod], isLong: true}

# Waiting
- {line: "wait configmap/settings --for=jsonpath={.data.color}=green", objects: [configmap], change: *green}
- {line: wait pod/web-0 --for=condition=Ready, objects: [pod], change: {path: /api/v1/namespaces/shop/pods/web-0/status, patch: {status: {conditions: [{type: Ready, status: "True"}]}}}}
- {line: wait pod/web-0 --for=condition=Ready, when: missing, isNotFound: true}
- {line: wait pod/web-0 --for=create, since: 31, objects: [pod]}
- line: rollout status deploy/web
  objects: [deployment]
  change:
    path: /apis/apps/v1/namespaces/shop/deployments/web/status
    patch: {status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1}}

# Connections to a pod
- {line: logs web-0, objects: [node, pod]}
- {line: logs web-0, when: missing, isNotFound: true}
- {line: logs -l app=web, objects: [node, pod]}
- {line: logs deploy/web, objects: [node, pod, deployment]}
- {line: exec web-0 -- date, objects: [node, pod]}
- {line: exec web-0 -- date, when: missing, isNotFound: true}
- {line: attach web-0, objects: [node, pod]}
- {line: "cp web-0:/data data", objects: [node, pod]}
- {line: "cp web-0:/data data", when: missing, isNotFound: true}
- {line: "port-forward service/front :80 --address 127.0.0.1", objects: [node, pod, service], until: Forwarding from}
- {line: run once --image web}
- {line: run once --image web --expose --port 80}
- line: run once --image web --attach --rm --overrides {"spec":{"nodeName":"shop-node","terminationGracePeriodSeconds":0}}
  objects: [node]
  change: {path: /api/v1/namespaces/shop/pods/once/status, patch: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}}
- {line: debug web-0 --image tools, objects: [pod]}
- line: debug web-0 --image tools -c tools --stdin
  objects: [node, pod]
  change: {path: /api/v1/namespaces/shop/pods/web-0/status, patch: {status: {ephemeralContainerStatuses: [{name: tools, state: {running: {}}}]}}}
- {line: debug web-0 --image tools --copy-to copy --replace, objects: [pod]}
- {line: debug node/shop-node --image tools, objects: [node]}

# Creating
- {line: create configmap settings}
- {line: create configmap settings --dry-run=client}
- {line: create configmap settings --dry-run}
- {line: create namespace shop-new}
- {line: create -f configmap.yaml}
- {line: create job now --from cronjob/backup, objects: [cronjob]}
- {line: create token robot, objects: [serviceaccount]}
- {line: expose deploy web --port 80, objects: [deployment]}
- {line: autoscale deploy web --max 3, objects: [deployment]}

# Files
- {line: apply -f configmap.yaml, objects: [configmap]}
- {line: apply -f configmap.yaml, when: missing}
- {line: apply -f configmap.yaml --server-side, objects: [configmap]}
- {line: apply -f configmap.yaml --server-side, when: missing}
- {line: apply -f configmap.yaml --prune -l app=web, objects: [configmap], isLong: true}
- {line: diff -f configmap.yaml, objects: [configmap]}
- {line: diff -f configmap.yaml, when: missing}
- {line: replace -f configmap.yaml, objects: [configmap]}
- {line: replace -f configmap.yaml, when: missing, isNotFound: true}
- {line: replace -f configmap.yaml --force, objects: [configmap], awaitsNotFound: true}
- {line: replace -f configmap.yaml --force, when: missing}

# Changing
- {line: edit configmap settings, objects: [configmap]}
- {line: 'patch configmap settings -p {"data":{"color":"red"}}', objects: [configmap]}
- {line: label configmap settings tier=front, objects: [configmap]}
- {line: label configmap settings tier=front, when: missing, isNotFound: true}
- {line: label configmap settings --list, objects: [configmap]}
- {line: annotate configmaps --all owner=ada, objects: [configmap]}
- {line: set env deploy/web --from configmap/settings, objects: [deployment, configmap]}
- {line: set env deploy/web --list --resolve, state: a variable refers to a Secret, objects: [configured-deployment, secret]}
- {line: set image deploy/web main=new, objects: [deployment]}
- {line: set resources deploy/web --limits cpu=1, objects: [deployment]}
- {line: set selector service front app=new, objects: [service]}
- {line: set serviceaccount deploy web robot, objects: [deployment]}
- {line: scale deploy web --replicas 2, objects: [deployment]}
- {line: scale deploy web --replicas 2 --current-replicas 1, objects: [deployment]}
- {line: rollout pause deploy/web, when: missing, isNotFound: true}
- {line: rollout pause deploy/web, objects: [deployment]}
- {line: rollout resume deploy/web, objects: [paused-deployment]}
- {line: rollout restart deploy, objects: [deployment]}
- {line: rollout history deploy/web, objects: [deployment, replicaset]}
- {line: rollout undo deploy/web --to-revision 1, objects: [deployment, replicaset]}
- {line: rollout undo daemonset/agent --to-revision 1, objects: [daemonset, controllerrevision]}

# Deleting
- {line: delete configmap settings, objects: [configmap], skips: [list, watch]}
- {line: delete configmap settings, when: missing, isNotFound: true}
- {line: delete configmap settings, when: finalizer, objects: [finalized-configmap], change: {path: /api/v1/namespaces/shop/configmaps/settings, patch: {metadata: {finalizers: null}}}}
- {line: delete configmaps -l app=web --wait=false, objects: [configmap]}
- {line: delete configmap settings --dry-run=server, objects: [configmap]}
- {line: delete configmap settings --dry-run=none, objects: [configmap], skips: [list, watch]}

# Nodes
- {line: cordon shop-node, objects: [node]}
- {line: uncordon shop-node, objects: [cordoned-node]}
- {line: "taint node shop-node busy=yes:NoSchedule", objects: [node]}
- {line: drain shop-node --force, objects: [node, pod]}
- {line: drain shop-node --force --disable-eviction --ignore-daemonsets, objects: [node, pod, daemonset, daemon-pod]}

# Permissions and certificates
- {line: auth can-i get secrets}
- {line: auth can-i --list}
- {line: auth whoami, since: 28}
- {line: auth reconcile -f empty-role.yaml, objects: [empty-role]}
- {line: auth reconcile -f empty-role.yaml, when: missing}
- {line: create role reader --verb get --resource secrets}
- {line: create -f role.yaml}
- {line: create rolebinding nothing --role empty --user ada, objects: [empty-role]}
- {line: create rolebinding admins --clusterrole cluster-admin --user ada}
- {line: create clusterrolebinding shop-admins --clusterrole cluster-admin --user ada}
- {line: set subject rolebinding nothing --user ada, objects: [empty-role, rolebinding]}
- {line: certificate approve shop-client, objects: [csr]}
- {line: certificate deny shop-client, objects: [csr]}

# Commands that send nothing, or only discovery
- {line: api-resources}
- {line: api-versions}
- {line: explain configmap}
- {line: version}
- {line: proxy --port 0, until: Starting to serve}
- {line: completion bash}
- {line: config view}
- {line: help}
- {line: kuberc --help, since: 35}
- {line: kustomize --help}
- {line: options}
- {line: plugin --help}

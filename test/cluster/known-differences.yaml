# Where Whichrule differs from the real programs today. `npm run test:cluster` fails for a difference that is not
# listed, and for a listed case that no longer differs.
#
# Each key is the title of a comparison, and each row has one cause:
#
#   cases       what was tried. At least one input that is written by hand shows each case, so it differs with every seed
#   whichrule   what Whichrule says
#   real        what the real programs do
#   versions    a version or a range, such as 1.24-1.29; all versions by default
#   reason      why they differ
#
# In cases, whichrule and real, "..." matches any text.

# Objects

objects:
  - cases: [... ServiceAccount kind ...]
    whichrule: skipped
    real: 'rejected: ...'
    reason: With a kind that differs in more than its case, nothing shows that the object was meant to be a ServiceAccount.
  - cases: ['... apiVersion = ".../..."', ... apiVersion ... and ..., ... kind ... and ...]
    whichrule: skipped
    real: 'rejected: ...'
    reason: >-
      Whichrule skips an object of an unknown group, or with a wrong apiVersion or kind and none of the usual fields.
      It can be a custom resource, which only a cluster knows.
  - cases: [a List with a roleRef without apiGroup]
    whichrule: accepted
    real: 'rejected: ... missing required field "apiGroup" ...'
    reason: kubectl checks the items of a List against the OpenAPI schema, before kube-apiserver sets the default.
  - cases: [another roleRef for the default binding cluster-admin]
    whichrule: accepted
    real: 'rejected: ... cannot change roleRef'
    reason: Whichrule does not treat a file with the name of a default binding as an update of that binding.
  - cases: ['network-policy: generateName alone']
    whichrule: accepted
    real: 'rejected: ... cannot use generate name with apply'
    reason: kubectl apply needs a name. Whichrule follows kube-apiserver, which generates one for kubectl create.
  - cases: [create Role metadata.generateName = "."]
    whichrule: accepted
    real: 'rejected: ... metadata.generateName: Invalid value: ...'
    reason: kube-apiserver checks the generateName of a Role like a whole name, and Whichrule checks it like a prefix.
  - cases: [create Role metadata.generation = -1]
    whichrule: accepted
    real: 'rejected: ... metadata.generation: Invalid value: ...'
    reason: Whichrule does not check generation. kube-apiserver does not reset it for a Role, and rejects a negative one.
  - cases: [the same owner twice]
    whichrule: rejected at metadata.ownerReferences
    real: accepted
    reason: kube-apiserver removes duplicate owners before it checks that only one is the controller.
  - cases: [update ...extra = null]
    whichrule: rejected at ...extra
    real: accepted
    reason: &null-field kubectl apply accepts an unknown field if its value is null. Whichrule reports every unknown field.
  - cases: [create ...extra = null, 'csi-driver: token in secrets null']
    whichrule: rejected at ...
    real: accepted
    versions: 1.31-1.34
    reason: *null-field
  - cases: [create ...extra = null, 'csi-driver: token in secrets null', 'csi-driver: seLinuxMount null is defaulted']
    whichrule: rejected at ...
    real: accepted
    versions: 1.24
    reason: *null-field
  - cases: [update ... metadata.name... and ...extra = null]
    whichrule: rejected at ...extra
    real: '...'
    versions: 1.31-1.34
    reason: With another name or namespace the object is new, so kubectl apply drops the unknown field whose value is null.
  - cases: [update ...Binding roleRef ...]
    whichrule: rejected at roleRef.kind, roleRef.name
    real: 'rejected: ... cannot change roleRef]'
    versions: 1.25-1.34
    reason: Whichrule reports the missing fields of an empty roleRef, but not that it also differs from the stored one.
  - cases: [update ServiceAccount secrets...]
    whichrule: accepted
    real: 'rejected: ... does not contain declared merge key: name'
    reason: kubectl apply merges "secrets" by name, and cannot compute a patch for an item without one.
  - cases: ['update ServiceAccount secrets[0] = null']
    whichrule: accepted
    real: 'rejected: list element types are not identical: ...'
    versions: 1.25-1.34
    reason: kubectl apply cannot compute a patch for a list that it merges if an item is null.
  - cases: [create ...abels... = null, 'network-policy: label value null decodes to the empty string']
    whichrule: stores ...""... at ...abels...
    real: stores nothing
    versions: 1.31-1.34
    reason: >-
      kubectl apply drops a label whose value is null, so a selector selects more. Whichrule predicts the empty value
      that kube-apiserver makes of null.
  - cases: [update ...abels... = null]
    whichrule: stores ...""... at ...abels...
    real: stores nothing
    versions: 1.25-1.34
    reason: In the patch that kubectl apply sends, null deletes the label. Whichrule predicts an empty value.
  - cases: [... metadata.annotations... = null]
    whichrule: stores ...""... at metadata.annotations
    real: stores nothing
    versions: 1.25-1.32
    reason: kubectl apply drops all annotations if one of them is null. Whichrule predicts an empty value for that one.
  - cases: ['...']
    whichrule: stores "" at subjects[...].apiGroup
    real: stores nothing
    reason: Whichrule prints the empty default apiGroup of a ServiceAccount subject, which kube-apiserver omits.
  - cases: [... ServiceAccount ...ecrets... = ""]
    whichrule: stores "" at ...ecrets[0].name
    real: stores nothing
    reason: Whichrule prints the empty name of a reference to a Secret, which kube-apiserver omits.
  - cases: ['...']
    whichrule: stores nothing at rules
    real: stores null
    reason: Whichrule omits the rules of a role that has none. kube-apiserver prints them as null.
  - cases: ['...']
    whichrule: stores nothing at status
    real: stores {}
    versions: 1.24-1.27
    reason: Whichrule omits the empty status that a NetworkPolicy has in these versions.
  - cases: ['...']
    whichrule: accepted
    real: 'rejected: error validating data: ... missing required field ...'
    versions: 1.24
    reason: >-
      kubectl 1.24 checks every object against the OpenAPI schema, which requires fields for which kube-apiserver has a
      default. Whichrule only follows kube-apiserver.
  - cases: [...null...]
    whichrule: accepted
    real: 'rejected: error validating data: ...unknown object type "nil" in ...'
    versions: 1.24
    reason: kubectl 1.24 rejects null in lists and maps, which kube-apiserver reads as an empty value.
  - cases: ['...']
    whichrule: 'quotes ... must contain at least one letter (a-z)'
    real: 'rejected: ... must contain at least one letter or number (a-z, 0-9)...'
    versions: 1.24
    reason: Whichrule quotes the later, corrected text for a port name without a letter. The names that are rejected are the same.

# Tables

the table of resources:
  - cases: [v1 pods/resize ...]
    whichrule: 'yes'
    real: 'no'
    versions: 1.32
    reason: The table also has alpha features. This version only serves the subresource with the gate InPlacePodVerticalScaling.

the table of default roles: []

# RBAC

access reviews:
  - &name-is-dropped
    cases: [create name=..., deletecollection name=...]
    whichrule: denied
    real: allowed by ... because of the name
    reason: >-
      Whichrule drops the name of a create or deletecollection request without a subresource. The authorizer compares
      it with resourceNames, and a SubjectAccessReview or server-side apply sends it.
  - &empty-name-matches
    cases: [create name=..., deletecollection name=...]
    whichrule: allowed
    real: denied because of the name
    reason: Whichrule drops the name of such a request, so it matches "" in resourceNames.

access reviews with aggregated roles:
  - *name-is-dropped
  - *empty-name-matches
  - cases: ['...']
    whichrule: denied
    real: allowed by ClusterRole "selects-nothing"...
    reason: >-
      Whichrule always replaces the rules of an aggregated ClusterRole. The controller leaves them as they are if the
      role selects nothing.
  - cases: [get resource=secrets user=user-of-own-view]
    whichrule: allowed
    real: denied
    reason: >-
      Whichrule uses the rules of a ClusterRole named "view" in the files. kubectl apply merges it into the default
      role, which keeps its aggregationRule, so the controller overwrites these rules.
  - cases: [get resource=pods user=user-of-own-view]
    whichrule: denied
    real: allowed by ClusterRole "view"
    reason: >-
      Whichrule replaces the default role "view" with the one in the files. After kubectl apply, the controller
      restores the default rules.

# Audit policies and flags

kube-apiserver starts with an audit policy:
  - cases: [empty, only a comment, in a ConfigMap, in a PolicyList, JSON with a trailing comma, YAML in braces, after two separators, after another object]
    whichrule: "check: starts"
    real: "fails: ...loading audit policy file: ..."
    reason: check reads the file that --audit-policy-file names like any other manifest, and not as kube-apiserver's loader does.
  - cases: [APIVersion and Kind in upper case, "apiVersion: audit.k8s.io/v1 (capitalized)"]
    whichrule: "...: fails: ..."
    real: starts
    reason: kube-apiserver ignores the case of these two keys when it looks for the type of the file. Whichrule does not.

kube-apiserver starts with audit flags:
  - cases: [--audit-log-path=/var/log/audit/new/audit.log]
    whichrule: "check: starts"
    real: "fails: ...ensureLogFile: ...no such file or directory..."
    versions: 1.24
    reason: This version does not create the folder of the log. Whichrule assumes that all versions do.
  - cases: [--audit-log-compress true, audit-log-maxage=30, –audit-log-maxage=30]
    whichrule: "check: starts"
    real: "fails: ...does not take any arguments..."
    reason: Whichrule skips words of the command that are not flags. kube-apiserver rejects them.
  - cases: ['--audit-policy-file="/etc/audit/policy.yaml"', --audit-policy-file=policy.yaml, "--audit-webhook-config-file=https://collector.example.com"]
    whichrule: "check: starts"
    real: "fails: ...no such file or directory..."
    reason: Whichrule does not check a path that does not start with "/".
  - cases: [--audit-log-path=/etc/audit/policy.yaml/audit.log, --audit-log-path=/var/log/audit/new/]
    whichrule: "check: starts"
    real: "fails: ... a directory..."
    reason: Whichrule checks that the log is in a mounted folder, but not that its path can be that of a file.
  - cases: [--feature-gates=DynamicAuditing=true]
    whichrule: "check: starts"
    real: "fails: ...unrecognized feature gate..."
    reason: Whichrule does not check the names in --feature-gates.
  - cases: [--audit-webhook-config-file=/etc/unmounted/webhook.yaml --audit-policy-file=]
    whichrule: "check: fails: ...nothing is mounted..."
    real: starts
    reason: Without a policy, kube-apiserver does not read the webhook's kubeconfig.

kube-apiserver starts with the kubeconfig of an audit webhook:
  - cases: ["apiVersion: v1 (...)", "kind: Config (...)", "clusters: (...)", "contexts: (...)"]
    whichrule: "check: starts"
    real: "fails: ...initializing audit webhook: ..."
    reason: Whichrule only checks the named file if it finds apiVersion v1, kind Config and "clusters" there. A syntax error can hide them.
  - cases: ["..."]
    whichrule: "check: starts"
    real: "fails: ...error loading config file ...json: cannot unmarshal ... into Go struct field ..."
    reason: Whichrule has no schema for a kubeconfig, so it accepts values of the wrong type.
  - cases: ["certificate-authority-data: -----BEGIN CERTIFICATE-----", "certificate-authority-data: ZXhhbXBsZQ=="]
    whichrule: "check: starts"
    real: "fails: ...initializing audit webhook: ..."
    reason: Whichrule does not check that the value is a PEM certificate in base64.
  - cases: ["tokenFile: /etc/unmounted/token"]
    whichrule: "check: starts"
    real: "fails: ...no such file or directory..."
    reason: Whichrule checks that the files of certificates are mounted, but not that of a token.
  - cases: ["token: example, username: audit, password: example", "exec: {command: login}"]
    whichrule: "check: starts"
    real: "fails: ...invalid configuration: ..."
    reason: Whichrule does not check that a user has only one way to authenticate, and that it is complete.
  - cases: ["server: https://collector.example.com:port"]
    whichrule: "check: starts"
    real: "fails: ...host must be a URL or a host:port pair..."
    reason: Whichrule does not check the port of the server.
  - cases: ["- name: sender (repeated)"]
    whichrule: "check: starts"
    real: "fails: ...duplicate name..."
    reason: Whichrule does not check that the names of users are unique.

the audit log has the events that explain names:
  - cases: ["watch: ResponseStarted"]
    whichrule: "..."
    real: "... and ..."
    versions: 1.30
    reason: This version writes the event twice for a watch.
  - cases: ["delete: requestObject in ResponseComplete"]
    whichrule: logged
    real: not logged
    versions: 1.24
    reason: This version cannot encode DeleteOptions without an apiVersion for the event, and leaves them out.
  - cases: ["apply YAML: ResponseComplete"]
    whichrule: Request...
    real: no event
    reason: kube-apiserver cannot encode an event whose request body is YAML that is not also JSON, and drops it.
  - cases: ["get /api: responseObject in ResponseComplete", "get /apis/apps/v1: responseObject in ResponseComplete"]
    whichrule: not logged
    real: logged
    reason: Whichrule assumes that non-resource requests have no bodies, but discovery answers with an API object.
  - cases:
      - "denied create: requestObject in ResponseComplete"
      - "denied delete: requestObject in ResponseComplete"
      - "create from broken JSON: requestObject in ResponseComplete"
    whichrule: logged
    real: not logged
    reason: Whichrule describes a request that succeeds. kube-apiserver only logs a body after it has authorized and decoded it.
  - cases:
      - "denied exec: responseObject in Response..."
      - "denied watch: responseObject in Response..."
      - "denied get /metrics: responseObject in ResponseComplete"
      - "failed login: responseObject in ResponseStarted"
    whichrule: not logged
    real: logged
    reason: Whichrule describes a request that succeeds. One that fails has a Status as its response body.
  - cases: ["delete without a body: requestObject in ResponseComplete"]
    whichrule: logged
    real: not logged
    reason: Whichrule assumes that each client sends DeleteOptions, as kubectl does.

the audit policy sees the groups that explain assumes:
  - cases: [GET /version as alice groups dev, GET /version --as alice --as-group dev]
    whichrule: Metadata
    real: None
    reason: If a request names groups, Whichrule uses only those. kube-apiserver adds system:authenticated.

an operation that coverage shows as logged leaves an event:
  - cases:
      - create-pod with level None for patch pods
      - bind-roles with level None for update clusterrolebindings
      - change-roles with level None for patch clusterroles
    whichrule: logged
    real: "no event: ..."
    reason: An operation of coverage has only some of the verbs with its effect. Server-side apply and PUT also create and change objects.

# kubectl commands

kubectl sends the requests that Whichrule names:
  - cases:
      - apply -f configmap.yaml (missing) > create configmaps in shop
      - diff -f configmap.yaml (missing) > create configmaps in shop
      - auth reconcile -f empty-role.yaml (missing) > create roles.rbac.authorization.k8s.io in shop
    whichrule: not named
    real: sent
    reason: &assumes-existing Whichrule assumes that the object of a file exists. kubectl creates one that is missing.
  - cases:
      - apply -f configmap.yaml (missing) > patch configmaps settings in shop
      - diff -f configmap.yaml (missing) > patch configmaps settings in shop
      - auth reconcile -f empty-role.yaml (missing) > update roles.rbac.authorization.k8s.io empty in shop
    whichrule: named
    real: not sent
    reason: *assumes-existing
  - cases:
      - "... (missing) > get namespaces shop in shop"
      - replace -f configmap.yaml --force > get namespaces shop in shop
    whichrule: not named
    real: sent
    reason: After a 404, kubectl checks whether the namespace exists. Whichrule does not know this request.
  - cases: [describe configmap settings (missing) > list configmaps in shop]
    whichrule: not named
    real: sent
    reason: After a 404, kubectl describe looks for names with that prefix. Whichrule does not know this request.
  - cases:
      - wait configmap/settings --for=jsonpath={.data.color}=green > list configmaps settings in shop
      - wait pod/web-0 --for=condition=Ready > list pods web-0 in shop
      - rollout status deploy/web > list deployments.apps web in shop
      - run once --image web --attach ... > list pods once in shop
      - debug web-0 --image tools -c tools --stdin > list pods web-0 in shop
      - delete configmap settings (finalizer) > list configmaps settings in shop
    whichrule: not named
    real: sent
    reason: &lists-first kubectl lists an object before it watches it. Whichrule describes kubectl 1.35 for every version, and names only the watch.
  - cases: [wait pod/web-0 --for=create > watch pods web-0 in shop]
    whichrule: named
    real: not sent
    versions: 1.31-1.34
    reason: &polls With --for=create, kubectl repeats the get request. Whichrule names a watch for every kubectl wait.
  - cases:
      - drain shop-node --force > create pods/eviction
      - drain shop-node ... > get pods
      - drain shop-node --force --disable-eviction --ignore-daemonsets > delete pods
      - drain shop-node --force --disable-eviction --ignore-daemonsets > get daemonsets.apps
    whichrule: named
    real: not sent
    reason: &drain kubectl drain sends these requests in the namespace of each pod. Whichrule names them without a namespace.
  - cases:
      - drain shop-node --force > create pods/eviction in shop
      - drain shop-node ... > get pods in shop
      - drain shop-node --force --disable-eviction --ignore-daemonsets > delete pods in shop
      - drain shop-node --force --disable-eviction --ignore-daemonsets > get daemonsets.apps in shop
    whichrule: not named
    real: sent
    reason: *drain
  - cases: [auth can-i get secrets > get secrets in shop]
    whichrule: named
    real: not sent
    reason: &can-i Whichrule names the request that kubectl auth can-i asks about, also for an audit policy. kubectl only sends a review.
  - cases: [auth can-i get secrets > create selfsubjectaccessreviews.authorization.k8s.io]
    whichrule: not named
    real: sent
    reason: *can-i
  - cases: [cluster-info -n shop > list services in kube-system]
    whichrule: named
    real: not sent
    reason: &cluster-info Whichrule ignores the flag -n of kubectl cluster-info.
  - cases: [cluster-info -n shop > list services in shop]
    whichrule: not named
    real: sent
    reason: *cluster-info
  - cases: [set env deploy/web --list --resolve > get secrets in shop]
    whichrule: not named
    real: sent
    reason: &resolve With --resolve, kubectl reads the Secrets that the variables refer to. Whichrule ignores this flag.
  - cases:
      - exec web-0 -- date > get pods/exec web-0 in shop
      - attach web-0 > get pods/attach web-0 in shop
      - cp web-0:/data data > get pods/exec web-0 in shop
      - run once --image web --attach ... > get pods/attach once in shop
      - debug web-0 --image tools -c tools --stdin > get pods/attach web-0 in shop
    whichrule: named
    real: not sent
    versions: 1.24-1.29
    reason: &spdy These versions of kubectl connect with POST (SPDY). Whichrule names the GET (WebSocket) of later ones for every version.
  - cases:
      - exec web-0 -- date > create pods/exec web-0 in shop
      - attach web-0 > create pods/attach web-0 in shop
      - cp web-0:/data data > create pods/exec web-0 in shop
      - run once --image web --attach ... > create pods/attach once in shop
      - debug web-0 --image tools -c tools --stdin > create pods/attach web-0 in shop
    whichrule: not named
    real: sent
    versions: 1.24-1.29
    reason: *spdy
  - cases: [port-forward service/front ... > get pods/portforward in shop]
    whichrule: named
    real: not sent
    versions: 1.24-1.30
    reason: *spdy
  - cases: [port-forward service/front ... > create pods/portforward in shop]
    whichrule: not named
    real: sent
    versions: 1.24-1.30
    reason: *spdy
  - cases:
      - describe service front > list endpointslices.discovery.k8s.io in shop
      - describe ingress entry > list endpointslices.discovery.k8s.io in shop
      - describe ingress entry > get services in shop
    whichrule: named
    real: not sent
    versions: 1.24-1.30
    reason: &endpoints These versions of kubectl read Endpoints. Whichrule names the requests of later ones for every version.
  - cases:
      - describe service front > get endpoints front in shop
      - describe ingress entry > get endpoints in shop
    whichrule: not named
    real: sent
    versions: 1.24-1.30
    reason: *endpoints
  - cases:
      - delete configmap settings > get configmaps settings in shop
      - delete configmap settings (finalizer) > get configmaps settings in shop
    whichrule: named
    real: not sent
    versions: 1.24
    reason: &delete-lists This version of kubectl checks with a list whether the object is gone. Whichrule names the get of later ones for every version.
  - cases: [delete configmap settings > list configmaps settings in shop]
    whichrule: not named
    real: sent
    versions: 1.24
    reason: *delete-lists

kubectl works with the permissions that Whichrule names:
  - cases:
      - apply -f configmap.yaml (missing)
      - diff -f configmap.yaml (missing)
      - auth reconcile -f empty-role.yaml (missing)
    whichrule: Allowed
    real: "fails: cannot create ..."
    reason: *assumes-existing
  - cases: [apply -f configmap.yaml --server-side (missing)]
    whichrule: Allowed
    real: "fails: ... configmaps..."
    reason: &server-side If a server-side apply creates the object, kube-apiserver also requires "create". Whichrule only checks "patch".
  - cases:
      - create role reader --verb get --resource secrets
      - create -f role.yaml
      - create rolebinding admins --clusterrole cluster-admin --user ada
      - create clusterrolebinding shop-admins --clusterrole cluster-admin --user ada
    whichrule: Allowed
    real: "fails: ... is attempting to grant RBAC permissions not currently held..."
    reason: Whichrule does not evaluate escalation prevention. A user can only grant permissions that the user has.
  - cases: [certificate approve shop-client, certificate deny shop-client]
    whichrule: Allowed
    real: "fails: ... user not permitted to approve requests with signerName ..."
    reason: An admission plugin also requires "approve" on the signer. Whichrule does not evaluate it.
  - cases:
      - wait configmap/settings --for=jsonpath={.data.color}=green
      - wait pod/web-0 --for=condition=Ready
      - rollout status deploy/web
      - run once --image web --attach ...
      - debug web-0 --image tools -c tools --stdin...
    whichrule: Allowed...
    real: "fails: cannot list ..."
    reason: *lists-first
  - cases: [delete configmap settings (finalizer)...]
    whichrule: Allowed...
    real: "fails: cannot list configmaps"
    versions: 1.25-1.34
    reason: *lists-first
  - cases:
      - exec web-0 -- date > without create pods/exec web-0 in shop
      - attach web-0 > without create pods/attach web-0 in shop
      - cp web-0:/data data > without create pods/exec web-0 in shop
    whichrule: Allowed
    real: "fails: cannot create pods/..."
    versions: 1.24-1.29
    reason: *spdy
  - cases: [port-forward service/front ... > without create pods/portforward in shop]
    whichrule: Allowed
    real: "fails: cannot create pods/portforward"
    versions: 1.24-1.30
    reason: *spdy
  - cases: [wait pod/web-0 --for=create > without watch pods web-0 in shop]
    whichrule: Denied
    real: works
    versions: 1.31-1.34
    reason: *polls
  - cases: [replace -f configmap.yaml > without get configmaps settings in shop]
    whichrule: Denied
    real: works
    reason: kubectl replace only reads the object for its resourceVersion, and continues if that fails. Whichrule requires every request before the main one.
  - cases:
      - get configmaps --watch -o yaml > without watch configmaps in shop
      - get configmap settings --watch-only -o yaml > without watch configmaps settings in shop
      - describe configmap settings > without list events in shop
      - describe secrets > without get secrets in shop
      - describe daemonset agent > without list pods in shop
      - describe namespace shop > without list resourcequotas in shop
      - describe namespace shop > without list limitranges in shop
      - top node shop-node > without get nodes shop-node
      - run once --image web --expose --port 80 > without create services in shop
      - debug web-0 --image tools --copy-to copy --replace > without delete pods web-0 in shop
      - set env deploy/web --from configmap/settings > without get configmaps settings in shop
      - rollout history deploy/web > without list replicasets.apps in shop
      - drain shop-node --force --disable-eviction --ignore-daemonsets > without get daemonsets.apps
    whichrule: Allowed, except
    real: "fails: ..."
    reason: &after-main Whichrule treats every request after the main one as optional. These commands fail without it.
  - cases: [drain shop-node ... > without get pods]
    whichrule: Allowed, except
    real: "fails: cannot get pods"
    versions: 1.30-1.34
    reason: *after-main
  - cases: [set env deploy/web --list --resolve]
    whichrule: Allowed
    real: "fails: cannot get secrets"
    reason: *resolve
  - cases: [cluster-info -n shop]
    whichrule: Allowed
    real: "fails: cannot list services"
    reason: *cluster-info

# Examples of the rule pages

kubectl applies the objects of the rule pages: []

kube-apiserver starts with the policies and flags of the rule pages:
  - cases: ["Reported: apiserver-flags/log-not-kept"]
    whichrule: accepted
    real: "rejected: ...ensureLogFile: ...no such file or directory..."
    versions: 1.24
    reason: This version does not create the folder of the log, so it does not start if it is not mounted.
  - cases: ["Reported: apiserver-flags/file-not-mounted", "Reported: apiserver-flags/webhook-config"]
    whichrule: accepted
    real: "rejected: ...audit ..."
    reason: These rules report an error, but their problems have no verdict of the server, which would mark them as fatal.

kube-apiserver stays idle with the correct examples:
  - cases: ["Correct: apiserver-flags/without-effect"]
    whichrule: correct
    real: uses a whole core
    reason: The example has batches of 10 without --audit-log-batch-max-wait. Its default is 0, so the server never waits for an event.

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
  - cases: [update ... metadata.name... and ...extra = null, update ...extra = null and metadata.name...]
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
    reason: &null-item kubectl 1.24 rejects null in lists and maps, which kube-apiserver reads as an empty value.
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

access reviews: []

kubectl auth can-i with stars:
  - cases: ['... * nodes -n shop ...']
    whichrule: 'no'
    real: 'yes'
    reason: >-
      kubectl also asks in a namespace about a cluster-scoped resource, so a RoleBinding can make it answer "yes".
      No client sends such a request. Whichrule answers for the real one, and notes what kubectl says.

access reviews with aggregated roles: []

# Audit policies and flags

kube-apiserver starts with an audit policy:
  - cases: [APIVersion and Kind in upper case, "apiVersion: audit.k8s.io/v1 (capitalized)"]
    whichrule: "...: fails: ..."
    real: starts
    reason: kube-apiserver ignores the case of these two keys when it looks for the type of the file. Whichrule does not.

kube-apiserver starts with audit flags:
  - cases: [--audit-log-path=/var/log/audit/new/audit.log]
    whichrule: "check: starts"
    real: "fails: ...ensureLogFile: ...no such file or directory..."
    versions: 1.24
    reason: This version does not create the folder of the log. Only the node knows whether it exists.

kube-apiserver starts with the kubeconfig of an audit webhook: []

the audit log has the events that explain names:
  - cases: ["watch: ResponseStarted"]
    whichrule: "..."
    real: "... and ..."
    versions: 1.30
    reason: With the feature gate APIServingWithRoutine, which is on in 1.30.3, the event of a watch is written twice.
  - cases: ["delete: requestObject in ResponseComplete"]
    whichrule: logged
    real: not logged
    versions: 1.24
    reason: This version cannot encode DeleteOptions without an apiVersion for the event, and leaves them out.
  - cases: ["apply YAML: ResponseComplete"]
    whichrule: Request...
    real: no event
    reason: kube-apiserver cannot encode an event whose request body is YAML that is not also JSON, and drops it. A line does not show the body, so the answer only warns of this.

the audit policy sees the groups that explain assumes: []

an operation that coverage shows as logged leaves an event: []

# kubectl commands

kubectl sends the requests that Whichrule names:
  - cases: [describe ingress entry > get services in shop]
    whichrule: named
    real: not sent
    versions: 1.24-1.30
    reason: These versions of kubectl only read a Service that has Endpoints, which only the cluster knows.

kubectl works with the permissions that Whichrule names:
  - cases: [set subject rolebinding nothing --user ada]
    whichrule: Depends
    real: works
    reason: The user has to hold the permissions of the binding's role. The binding is in no file, so only the cluster knows that role.
  - cases: [delete configmap settings (finalizer) > without list configmaps settings in shop]
    whichrule: Allowed
    real: "fails: cannot list configmaps"
    versions: 1.25-1.34
    reason: The object is deleted. Only if it stays for a while, which only the cluster knows, kubectl repeats the list request until its timeout.

# Examples of the rule pages

kubectl applies the objects of the rule pages:
  - cases: ["Reported: apiserver/label-without-value"]
    whichrule: accepted
    real: 'rejected: error validating ...unknown object type "nil" in ...'
    versions: 1.24
    reason: *null-item

kube-apiserver starts with the policies and flags of the rule pages:
  - cases: ["Reported: apiserver-flags/log-not-kept"]
    whichrule: accepted
    real: "rejected: ...ensureLogFile: ...no such file or directory..."
    versions: 1.24
    reason: This version does not create the folder of the log, so it does not start if it is not mounted.

kube-apiserver stays idle with the correct examples: []

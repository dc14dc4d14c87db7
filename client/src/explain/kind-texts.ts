/** The client's texts for a kind. Everything else about kinds comes from the server. */
export interface KindTexts {
  /** The title of the input box. */
  title: string
  /** Shown while the box is empty. It has no names, because they would not be those of the user's files. */
  placeholder: string
  /** The supported forms of a request. */
  forms: readonly Form[]
  /** Kinds with the same forms share their history. */
  history: string
}

export interface Form {
  label: string
  description: string
  /** The text to put into the box. */
  request: string
}

const REQUESTS: readonly Form[] = [
  form('get pods/log web-0 -n shop --as alice --as-group dev', 'verb and resource, as the API names them'),
  form('GET /api/v1/namespaces/shop/pods/web-0/log as alice groups dev', 'HTTP method and URL'),
  form('kubectl exec web-0 -n shop -- sh', 'a kubectl command, for each request that it sends'),
]

const BY_KIND: { readonly [kind: string]: KindTexts } = {
  'audit-policy': {
    title: 'Which rule matches this request?',
    placeholder: 'Paste an error or an audit event, or enter a request or a kubectl command',
    forms: [...REQUESTS, form('GET /healthz as nobody', 'a request whose authentication failed')],
    history: 'whichrule.requests',
  },
  'network-policy': {
    title: 'Do the policies allow this connection?',
    placeholder: 'Paste an error or a dropped flow, or enter SOURCE -> DESTINATION PORT',
    forms: [
      form('shop/web -> db/postgres TCP 5432', 'workloads or pods in the files, by namespace and name'),
      form('shop/(app=web) -> db/(app=postgres) 5432', 'pods by label; the default is TCP'),
      form('10.0.0.7 -> shop/deployment/web 80', 'an address, and the pods of a workload of this kind'),
      form('shop/web -> 1.1.1.1 UDP 53', 'to an address outside the cluster'),
    ],
    history: 'whichrule.connections',
  },
  rbac: {
    title: 'Which role and binding allow this request?',
    placeholder: 'Paste an error, or enter a request or "who can get secrets"',
    forms: [
      ...REQUESTS,
      form('kubectl auth can-i list secrets -n shop --as alice', 'the request that this command asks about'),
    ],
    history: 'whichrule.requests',
  },
  'csi-driver': {
    title: 'What does the driver get for this volume?',
    placeholder: 'Paste an error, or enter "mount POD volume NAME"',
    forms: [
      form('mount shop/web-0 volume data', 'a pod or workload in the files, and the name of its volume'),
      form('mount shop/web-0 volume data kubelet 1.35', 'for nodes that are older than the API server'),
      form('mount shop/web-0 volume data selinux', 'on a node with SELinux'),
    ],
    history: 'whichrule.mounts',
  },
}

/** For "Who has access": a request without a user. */
export const HOLDERS_TEXTS: KindTexts = {
  title: 'Who has access?',
  placeholder: 'Enter a resource or a request, such as "secrets" or "create pods/exec"',
  forms: [
    form('get secrets db -n shop', 'verb and resource, as the API names them'),
    form('GET /api/v1/namespaces/shop/pods/web-0/log', 'HTTP method and URL'),
    form('kubectl exec web-0 -n shop -- sh', 'a kubectl command; its main request is used'),
  ],
  history: 'whichrule.holders',
}

const ANY: KindTexts = {
  title: 'Explain an error or request',
  placeholder: 'Paste an error, or enter a request or "who can get secrets"',
  forms: REQUESTS,
  history: 'whichrule.requests',
}

/** For a file with several kinds: all their forms, without repetition. */
export function requestTextsForKinds(kinds: readonly string[]): KindTexts {
  const textsPerKind = [...new Set(kinds)].flatMap(kind => BY_KIND[kind] ?? [])
  const [first = ANY, ...others] = textsPerKind
  if (others.length === 0) return first
  const forms = new Map(textsPerKind.flatMap(texts => texts.forms.map(form => [form.label, form])))
  return { ...ANY, forms: [...forms.values()] }
}

/** Returns the storage keys of the kinds' request histories. New requests are stored under the first key. */
export function historyKeysForKinds(kinds: readonly string[]): [string, ...string[]] {
  const [first = ANY.history, ...others] = new Set(kinds.map(kind => (BY_KIND[kind] ?? ANY).history))
  return [first, ...others]
}

function form(label: string, description: string): Form {
  return { label, description, request: label }
}

import { ExplainRequest } from '../../server/src/lsp/protocol.ts'
import { startClient, type TestClient, URI } from '../support/lsp/client.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'

const pod = (name: string, port: number): string => `apiVersion: v1
kind: Pod
metadata: {name: ${name}, namespace: shop, labels: {tier: back}}
spec:
  serviceAccountName: builder
  containers: [{name: main, ports: [{containerPort: ${port}}]}]
`

const binding = (name: string, subject: string): string => `${RBAC}
kind: RoleBinding
metadata: {name: ${name}, namespace: shop}
roleRef: {kind: Role, name: writer}
subjects: [${subject}]
`

/** A small project with objects of every kind, by the name of their file. */
export const SHOP = {
  cart: `${pod('cart', 8080)}  volumes:\n  - {name: keys, csi: {driver: vault.example.com}}\n`,
  orders: pod('orders', 8082),
  network: `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: back, namespace: shop}
spec: {podSelector: {matchLabels: {tier: back}}}
`,
  audit: `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
- {level: Request, users: [jun], resources: [{resources: [pods/log]}]}
- level: Metadata
`,
  role: `${RBAC}
kind: Role
metadata:
  name: writer
  namespace: shop
  annotations: {sdewan-bucket-type-permission: '{"mwan3rules": ["video"]}'}
rules:
- {apiGroups: [""], resources: [pods], verbs: [get]}
- {apiGroups: [batch.sdewan.akraino.org], resources: [mwan3rules], verbs: [create, update]}
`,
  people: binding('people', '{kind: User, name: jun}'),
  robots: binding('robots', '{kind: ServiceAccount, name: builder}'),
  account: 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: builder, namespace: shop}\n',
  driver: 'apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata: {name: vault.example.com}\nspec: {}\n',
  guarded: `apiVersion: batch.sdewan.akraino.org/v1alpha1
kind: Mwan3Rule
metadata: {name: wan, namespace: shop, labels: {sdewan-bucket-type: basic}}
`,
}

export type ShopFile = keyof typeof SHOP

export const inFile = (name: string) => ({ textDocument: { uri: new URL(`${name}.yaml`, URI).href } })

export async function openShop(changed: Partial<typeof SHOP> = {}, settings: object = {}): Promise<TestClient> {
  const client = await startClient({ configuration: () => settings })
  for (const [name, text] of Object.entries({ ...SHOP, ...changed })) client.open(text, inFile(name).textDocument.uri)
  // An answer waits until the workspace is read.
  await client.connection.sendRequest(ExplainRequest, { ...inFile('audit'), request: 'get /healthz' })
  return client
}

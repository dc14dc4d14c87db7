import type { Direction } from '../model/model.ts'

/** A NetworkPolicy for a rule's page; `spec` is its YAML, without indentation. */
export const networkPolicyExample = (spec: string, name = 'web'): string => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ${name}
  namespace: shop
spec:
${spec.replace(/^(?=.)/gm, '  ')}
`

/** The workload that the examples of several rules are about. */
export const WEB_DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
  labels:
    component: storefront
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: web
          ports:
            - name: http
              containerPort: 8080
            - name: control
              containerPort: 9000
              protocol: UDP
`

/** The Service of WEB_DEPLOYMENT. */
export const webServiceExample = (type = 'ClusterIP'): string => `apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: shop
spec:
  type: ${type}
  selector:
    app: web
  ports:
    - port: 80
      targetPort: http
`

/** A policy that opens one port of WEB_DEPLOYMENT. */
export const webPortPolicyExample = (port: number | string, protocol?: string): string =>
  networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]
ingress:
  - ports:
      - port: ${port}${protocol ? `\n        protocol: ${protocol}` : ''}`)

/** A ClusterNetworkPolicy for all pods. Each rule is an action and a peer. */
export const adminPolicyExample = (
  direction: Direction,
  rules: (readonly [string, string])[],
  name = 'guard',
  priority = 10,
): string => `apiVersion: policy.networking.k8s.io/v1alpha2
kind: ClusterNetworkPolicy
metadata:
  name: ${name}
spec:
  tier: Admin
  priority: ${priority}
  subject:
    namespaces: {}
  ${direction.toLowerCase()}:
${rules.map(([action, peer]) => `    - action: ${action}\n      ${direction === 'Ingress' ? 'from' : 'to'}:\n        - ${peer}\n`).join('')}`
